"""Finds modules that include each other, directly or through others.

A module is a header together with the source of the same name.
"""

from collections import defaultdict, deque


def module_of(file):
    return "/".join(file.with_suffix("").parts[2:])


def shortest_paths(graph, start):
    """Returns the shortest path to each module that `start` reaches."""
    paths = {start: [start]}
    pending = deque([start])
    while pending:
        module = pending.popleft()
        for included in sorted(graph[module] - paths.keys()):
            paths[included] = [*paths[module], included]
            pending.append(included)
    return paths


def circular_includes(library):
    """Maps each include that lies on a circle to the shortest such circle."""
    graph = defaultdict(set)
    for file, header in library.includes():
        if module_of(file) != module_of(header):
            graph[module_of(file)].add(module_of(header))
    found = {}
    for included in set().union(*graph.values()):
        for module, path in shortest_paths(graph, included).items():
            if included in graph[module]:
                found[f"{module} -> {included}"] = " -> ".join([module, *path])
    return found

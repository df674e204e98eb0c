"""Linters and type checkers for shell, Python and JavaScript."""

import hashlib
import re
import shutil

from .tools import CONFIG, cache_folder, output_of, require, run

SETTINGS = CONFIG / "lint"


def has_interpreter(file, pattern):
    with file.open(errors="replace") as text:
        return bool(re.match(rf"#!.*[/ ]({pattern})(\s|$)", text.readline(200)))


def is_shell(_project, file):
    return (file.suffix in (".sh", ".bash")
            or has_interpreter(file, "sh|bash|dash|ksh"))


def is_python(_project, file):
    return file.suffix == ".py" or has_interpreter(file, r"python[\d.]*")


def is_javascript(_project, file):
    # ESLint's own configuration is no reason to install ESLint.
    return (file.suffix in (".js", ".mjs", ".cjs")
            and file.name != "eslint.config.mjs")


def outside_tests(applies):
    return lambda project, file: (
        applies(project, file)
        and not file.is_relative_to(project.root / "tests"))


def passes(project, command, files):
    names = [f"./{file.relative_to(project.root)}" for file in files]
    return run([*command, *names], cwd=project.root).returncode == 0


def shellcheck(project, files):
    return passes(project, [require("shellcheck", "lint"), "--format=gcc",
                            "--external-sources", "--source-path=SCRIPTDIR"],
                  files)


def flake8(project, files):
    return passes(project, [require("flake8", "lint"), "--isolated",
                            "--max-line-length=80"], files)


def mypy(project, files):
    # Imported modules provide types, but exempt ones get no findings.
    return passes(project, [require("mypy", "lint-python"), "--strict",
                            "--follow-imports=silent", "--scripts-are-modules",
                            "--explicit-package-bases",
                            f"--cache-dir={cache_folder('mypy')}"], files)


def node_tools():
    """Returns a folder with the settings and the locked npm packages."""
    output_of([SETTINGS / "../../tests/support/require_node"])
    lock = (SETTINGS / "package-lock.json").read_bytes()
    folder = cache_folder("npm-" + hashlib.sha256(lock).hexdigest()[:16])
    shutil.copytree(SETTINGS, folder, dirs_exist_ok=True)
    if not (folder / "installed").exists():
        output_of(["npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund"],
                  cwd=folder)
        (folder / "installed").touch()
    return folder


def eslint(project, files):
    tools = node_tools()
    return passes(project, [tools / "node_modules/.bin/eslint", "--config",
                            tools / "eslint.config.mjs", "--max-warnings=0"],
                  files)


def tsc(project, files):
    """Checks Node.js's modules apart, so that a page gets none of its types."""
    modules = [file for file in files if str(file).endswith(".mjs")]
    pages = [file for file in files if file not in modules]
    return all([check_types(project, group) for group in (modules, pages)
                if group])


def check_types(project, files):
    command = [node_tools() / "node_modules/.bin/tsc", "--noEmit", "--allowJs",
               "--checkJs", "--strict", "--target", "es2025", "--module",
               "es2022", "--moduleResolution", "bundler", "--pretty", "false"]
    if any(str(file).endswith(".mjs") for file in files):
        command += ["--typeRoots", node_tools() / "node_modules/@types",
                    "--types", "node"]
    result = run([*command, *files], cwd=project.root, capture_output=True)
    # tsc also checks imported files, which may be exempt.
    errors = re.findall(r"^\S.*\n(?:\s.*\n)*", result.stdout, re.MULTILINE)
    findings = [error for error in errors if not in_exempt_file(project, error)]
    print("".join(findings) + result.stderr, end="")
    return not findings and (result.returncode == 0 or bool(errors))


def in_exempt_file(project, error):
    place = re.match(r"(.+?)\(\d+,\d+\): ", error)
    return place and project.root / place[1] not in project.new_files

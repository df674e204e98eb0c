"""libinbox for Conan 2, from the sources around this file:

    conan create config/conan --build=missing -s compiler.cppstd=20
"""
import re
from pathlib import Path

from conan import ConanFile
from conan.tools.build import check_min_cppstd
from conan.tools.cmake import CMake, CMakeDeps, CMakeToolchain, cmake_layout
from conan.tools.files import copy

# Components that are an option, each with the library it needs. Those for MySQL and
# for monitoring are left out: nobody has tried them with libraries that Conan brings.
OPTIONAL = {
    "actors": "caf/[>=0.17.6 <2]",
    "http": "libcurl/[>=7.88 <9]",
    "kafka": "librdkafka/[>=2 <3]",
    "nats": "cnats/[>=3.4 <4]",
    "nodes": "openssl/[>=3 <4]",
    "postgres": "libpqxx/[>=6.4 <8]",
    "rabbitmq": "rabbitmq-c/[>=0.11 <1]",
    "redis": "hiredis/[>=0.14 <2]",
    "sqlite": "sqlitecpp/[>=3.2 <4]",
}

# ConanCenter builds these libraries without TLS or compression by default.
LIBRARY_OPTIONS = {
    "kafka": {"ssl": True, "zlib": True, "zstd": True},
    "rabbitmq": {"ssl": True},
}

# What the components stand on, beside the libraries above.
NEEDS = {
    "core": ["date::date-tz", "nlohmann_json::nlohmann_json",
             "tl-expected::tl-expected", "tomlplusplus::tomlplusplus"],
    "sql": ["core"],
    "memory": ["core"],
    "any": ["sql"],
    "actors": ["core"],
    "http": ["core"],
    "kafka": ["core"],
    "nats": ["core"],
    "nodes": ["actors"],
    "rabbitmq": ["core"],
    "postgres": ["sql"],
    "redis": ["memory"],
    "sqlite": ["sql"],
    "testing": ["actors"],
    "transports": ["core"],
}

TRANSPORTS = ("http", "kafka", "nats", "rabbitmq", "redis")


class Inbox(ConanFile):
    name = "libinbox"
    description = "Durable queues, actors and an outbox in a service's own SQL tables"
    license = "Apache-2.0"
    package_type = "static-library"
    settings = "os", "arch", "compiler", "build_type"
    options = {name: [True, False] for name in OPTIONAL}
    default_options = {name: True for name in OPTIONAL}

    @property
    def chosen(self):
        return [name for name in OPTIONAL if self.options.get_safe(name)]

    def set_version(self):
        header = Path(self.recipe_folder, "../../libinbox/inbox/version.hpp")
        numbers = re.findall(r"^#define \w+ (\d+)$", header.read_text(), re.M)
        self.version = ".".join(numbers)

    def export_sources(self):
        for pattern in ("CMakeLists.txt", "LICENSE", "actors/*", "config/*",
                        "dialects/*", "libinbox/*"):
            copy(self, pattern, Path(self.recipe_folder, "../.."),
                 self.export_sources_folder)

    def requirements(self):
        self.requires("date/[>=3 <4]", options={"tz_db": "system"})
        self.requires("nlohmann_json/[>=3.11 <4]", transitive_headers=True)
        self.requires("tl-expected/[>=1 <2]", transitive_headers=True)
        self.requires("tomlplusplus/[>=3.3 <4]")
        for name in self.chosen:
            self.requires(OPTIONAL[name], transitive_headers=True,
                          options=LIBRARY_OPTIONS.get(name))
        if "http" in self.chosen and "nodes" not in self.chosen:
            self.requires(OPTIONAL["nodes"])  # OpenSSL signs webhooks

    def validate(self):
        check_min_cppstd(self, 20)

    def layout(self):
        cmake_layout(self)

    def generate(self):
        libraries = CMakeDeps(self)
        for package, name, target in (("libpqxx", "Pqxx", "Pqxx::pqxx"),
                                      ("hiredis", "Hiredis", "Hiredis::hiredis"),
                                      ("cnats", "Nats", "Nats::nats"),
                                      ("rabbitmq-c", "Rabbitmq", "Rabbitmq::rabbitmq"),
                                      ("librdkafka", "Rdkafka", "Rdkafka::rdkafka")):
            libraries.set_property(package, "cmake_file_name", name)
            libraries.set_property(package, "cmake_target_name", target)
        libraries.generate()
        toolchain = CMakeToolchain(self)
        for left_out in ("APPS", "MONITOR", "MYSQL", "TESTS"):
            toolchain.cache_variables[f"INBOX_{left_out}"] = "OFF"
        for name in OPTIONAL:
            toolchain.cache_variables[f"INBOX_{name.upper()}"] = (
                "ON" if name in self.chosen else "OFF")
        toolchain.generate()

    def build(self):
        cmake = CMake(self)
        cmake.configure()
        cmake.build()

    def package(self):
        copy(self, "LICENSE", self.source_folder,
             Path(self.package_folder, "licenses"))
        CMake(self).install()

    def package_info(self):
        self.cpp_info.set_property("cmake_file_name", "inbox")
        for name, needs in NEEDS.items():
            if {name, *needs} & (OPTIONAL.keys() - self.chosen):
                continue
            part = self.cpp_info.components[name]
            part.set_property("cmake_target_name", f"inbox::{name}")
            part.set_property("pkg_config_name", f"inbox-{name}")
            part.libs = [f"inbox_{name}"]
            part.requires = list(needs)
            if name in OPTIONAL:
                package = OPTIONAL[name].split("/")[0]
                part.requires.append(f"{package}::{package}")
        self.cpp_info.components["any"].requires += [
            name for name in self.chosen if name in ("postgres", "sqlite")]
        self.cpp_info.components["transports"].requires += [
            name for name in self.chosen if name in TRANSPORTS]
        if "http" in self.chosen:
            self.cpp_info.components["http"].requires.append("openssl::openssl")

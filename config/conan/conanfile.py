"""libinbox for Conan 2, from the sources around this file:

    conan create config/conan --build=missing -s compiler.cppstd=23
"""
import re
from pathlib import Path

from conan import ConanFile
from conan.tools.build import check_min_cppstd
from conan.tools.cmake import CMake, CMakeDeps, CMakeToolchain, cmake_layout
from conan.tools.files import copy, rm, rmdir

OPENSSL = "openssl/[>=3 <4]"

# The optional components, and the libraries whose headers they include: Conan hides
# the headers of an indirect requirement. The recipe omits MySQL and the monitor.
OPTIONAL = {
    "actors": ["caf/[>=1 <2]"],
    "http": ["libcurl/[>=7.88 <9]", OPENSSL],
    "kafka": ["librdkafka/[>=2 <3]"],
    "nats": ["cnats/[>=3.4 <4]"],
    "nodes": [OPENSSL],
    "postgres": ["libpqxx/[>=6.4 <9]", "libpq/[>=12]"],
    "rabbitmq": ["rabbitmq-c/[>=0.11 <1]"],
    "redis": ["hiredis/[>=1 <2]", OPENSSL],
    "sqlite": ["sqlitecpp/[>=3.2 <4]", "sqlite3/[>=3.35.2 <4]"],
}

# ConanCenter builds these libraries without TLS or compression by default.
LIBRARY_OPTIONS = {
    "hiredis": {"with_ssl": True},
    "librdkafka": {"ssl": True, "zlib": True, "zstd": True},
    "rabbitmq-c": {"ssl": True},
}

# What the components stand on, beside the libraries above.
NEEDS = {
    "core": ["date::date-tz", "nlohmann_json::nlohmann_json",
             "tomlplusplus::tomlplusplus"],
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

# They define inbox_check_statements and inbox_precompile for users.
CMAKE_MODULES = ("InboxCheckStatements.cmake", "InboxPrecompile.cmake")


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

    def configure(self) -> None:
        if not self.options.actors:
            self.options.rm_safe("nodes")

    def requirements(self):
        self.requires("date/[>=3 <4]", options={"tz_db": "system"})
        self.requires("nlohmann_json/[>=3.11 <4]", transitive_headers=True)
        self.requires("tomlplusplus/[>=3.3 <4]")
        for library in dict.fromkeys(one for name in self.chosen for one in OPTIONAL[name]):
            package = library.split("/")[0]
            self.requires(library, transitive_headers=True, transitive_libs=True,
                          options=LIBRARY_OPTIONS.get(package))

    def build_requirements(self) -> None:
        self.tool_requires("cmake/[>=4.4]")

    def validate(self):
        check_min_cppstd(self, 20)

    def layout(self):
        cmake_layout(self)

    def generate(self):
        CMakeDeps(self).generate()
        toolchain = CMakeToolchain(self)
        for left_out in ("APPS", "MONITOR", "MYSQL", "TESTS"):
            toolchain.cache_variables[f"INBOX_{left_out}"] = "OFF"
        toolchain.cache_variables["INBOX_TOML"] = "ON"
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
        # Conan generates its own package files, with the paths on the user's machine.
        rmdir(self, Path(self.package_folder, "lib/pkgconfig"))
        rm(self, "*", Path(self.package_folder, "lib/cmake/inbox"), excludes=CMAKE_MODULES)

    def package_info(self):
        self.cpp_info.set_property("cmake_file_name", "inbox")
        self.cpp_info.set_property("cmake_config_version_compat", "AnyNewerVersion")
        self.cpp_info.set_property(
            "cmake_build_modules", [f"lib/cmake/inbox/{name}" for name in CMAKE_MODULES])
        for name, needs in NEEDS.items():
            if {name, *needs} & (OPTIONAL.keys() - self.chosen):
                continue
            part = self.cpp_info.components[name]
            part.set_property("cmake_target_name", f"inbox::{name}")
            part.set_property("pkg_config_name", f"inbox-{name}")
            part.libs = [f"inbox_{name}"]
            part.requires = list(needs)
            for library in OPTIONAL.get(name, []):
                package = library.split("/")[0]
                part.requires.append(f"{package}::{package}")
        self.cpp_info.components["any"].requires += [
            name for name in self.chosen if name in ("postgres", "sqlite")]
        self.cpp_info.components["transports"].requires += [
            name for name in self.chosen if name in TRANSPORTS]

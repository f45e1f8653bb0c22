"""Machines other than a Linux laptop: Binder and hubs, containers, Windows, and a campus network."""

import contextlib
import io
import json
import os
import re
import shutil
import ssl
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock
from urllib.error import URLError

from course import doctor, setup
from course.base import process, release
from course.base.failure import Failure
from course.base.paths import ROOT, TOOLS
from course.desk import answer
from course.install import editor, environment, jupyter_settings, kernel


class InAFolder(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()

    def write(self, name: str, text: str) -> Path:
        file = self.folder / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text, encoding="utf-8")
        return file


class Image(InAFolder):
    def test_its_kernel_knows_the_desk_but_leaves_the_last_word_to_the_server(self) -> None:
        specification = self.write("kernel.json", '{"argv": ["java"], "env": {}}')
        with (mock.patch.multiple(environment, IN_PLACE=self.folder / "prefix", IN_PLACE_DESK=self.folder / "noted", DESK=Path("/desk")),
              mock.patch.multiple(setup, everything=mock.DEFAULT, desk=mock.DEFAULT), contextlib.redirect_stdout(io.StringIO()),
              mock.patch.object(kernel, "specification_file", lambda: specification)):
            setup.main(["--in-place"])
            after_setup = json.loads(specification.read_text())["env"]
            kernel.write_specification(Path("java"), Path("newer.jar"), ())
        self.assertEqual(after_setup["DISTSYS_DEFAULT_DESK"], "/desk")
        self.assertNotIn("DISTSYS_DESK", after_setup)
        self.assertEqual(json.loads(specification.read_text())["env"], after_setup)

    def test_a_python_without_the_kernels_package_is_refused_in_a_sentence(self) -> None:
        with (mock.patch.object(environment.metadata, "version", side_effect=environment.metadata.PackageNotFoundError("jjava")),
              self.assertRaisesRegex(Failure, "lacks the package jjava; run .* -m pip install")):
            environment.require_packages()
        with mock.patch.object(environment.metadata, "version", lambda _: "3.6.8"), self.assertRaisesRegex(Failure, "has JupyterLab 3.6.8"):
            environment.require_packages()

    def test_other_kernels_are_offered_again_after_an_update(self) -> None:
        with mock.patch.object(environment, "prefix", lambda: self.folder):
            for is_shared in (False, True):
                with mock.patch.object(environment, "in_place", return_value=is_shared):
                    jupyter_settings.add("distsys")
                self.assertEqual("allowed_kernelspecs" in jupyter_settings.server_file().read_text(), not is_shared)

    def test_its_build_leaves_mavens_repository_alone(self) -> None:
        jar = self.write("home/.m2/repository/mine/mine.jar", "")
        self.write("course", "#!/bin/sh\n").chmod(0o755)
        self.write("conda/bin/python", "#!/bin/sh\n").chmod(0o755)
        subprocess.run(["bash", ROOT / ".binder/postBuild"], cwd=self.folder, check=True,
                       env={"PATH": os.environ["PATH"], "HOME": str(self.folder / "home"),
                            "MAMBA_EXE": "true", "NB_PYTHON_PREFIX": str(self.folder / "conda")})
        self.assertTrue(jar.exists())

    def test_has_the_real_systems_that_the_course_does_not_download(self) -> None:
        packages = re.findall(r"^  - ([\w-]+)", (ROOT / "environment.yml").read_text(encoding="utf-8"), re.M)
        self.assertLessEqual({"etcd", "redis-server"}, set(packages))

    def test_the_published_front_page_has_its_address(self) -> None:
        script = re.search(r'sed -i "(.*GITHUB_REPOSITORY.*)" README.md', (ROOT / ".github/workflows/site.yml").read_text(encoding="utf-8"))
        self.assertIsNotNone(script)
        page = subprocess.check_output(["bash", "-c", f'GITHUB_REPOSITORY=ann/copy; sed "{script[1]}" README.md'], cwd=ROOT)
        self.assertIn(b"https://mybinder.org/v2/gh/ann/copy/HEAD", page)


class Container(InAFolder):
    def test_its_limit_is_found_above_the_group_of_the_process(self) -> None:
        self.write("proc/self/cgroup", "0::/hub/ann\n")
        self.write("sys/fs/cgroup/hub/ann/memory.max", "max\n")
        self.write("sys/fs/cgroup/hub/memory.max", "2000\n")
        self.assertEqual(list(doctor.memory_limits(self.folder)), [2000])

    def test_and_in_the_older_layout(self) -> None:
        self.assertEqual(list(doctor.memory_limits(self.folder)), [])
        self.write("proc/self/cgroup", "5:cpu:/\n4:memory:/docker/unseen\n0::/\n")
        self.write("sys/fs/cgroup/memory/memory.limit_in_bytes", "3000\n")
        self.assertEqual(list(doctor.memory_limits(self.folder)), [3000])

    def test_the_doctor_judges_that_limit(self) -> None:
        with mock.patch.object(doctor, "memory_limits", lambda: [500_000_000]):
            self.assertFalse(doctor.memory().ok)
            self.assertIn("0.5 GB", doctor.memory().found)


class Mac(InAFolder):
    def test_a_python_without_certificates_uses_certifis(self) -> None:
        def urlopen(address, timeout, context):
            if context is None:
                raise URLError(ssl.SSLCertVerificationError("unable to get local issuer certificate"))
            return io.BytesIO(b"trusted" if context.get_ca_certs() else b"")

        with mock.patch("urllib.request.urlopen", urlopen):
            self.assertEqual(editor.download("https://registry.invalid/", 1), b"trusted")
            with mock.patch.object(environment, "prefix", lambda: self.folder), self.assertRaisesRegex(Failure, "issuer.*SSL_CERT_FILE"):
                editor.download("https://registry.invalid/", 1)

    def test_the_kernel_gets_a_locale_that_exists(self) -> None:
        code = ("from course.base import locales; locales.is_utf8 = lambda name: name == 'en_US.UTF-8'\n"
                "from course.install import kernel, maven; print(kernel.ENVIRONMENT['LC_ALL'], maven.environment()['LC_ALL'])")
        self.assertEqual(subprocess.check_output([sys.executable, "-c", code], cwd=TOOLS, text=True), "en_US.UTF-8 en_US.UTF-8\n")


class Windows(InAFolder):
    def on_windows(self, code: str) -> subprocess.CompletedProcess[str]:
        """pathlib keeps this system's paths, and the rest sees Windows."""
        disguise = ("import os, pathlib, runpy, sys, types; pathlib.os = types.SimpleNamespace(**vars(os)); os.name = 'nt'; "
                    "sys.modules.update(fcntl=None, pwd=None)\n")
        return subprocess.run([sys.executable, "-c", disguise + code], cwd=TOOLS, capture_output=True, text=True)

    def test_both_commands_point_to_wsl(self) -> None:
        for module in ("main", "installed"):
            with self.subTest(module):
                ended = self.on_windows(f"runpy.run_module('{module}', run_name='__main__')")
                self.assertEqual(ended.returncode, 1)
                self.assertRegex(ended.stderr, r"\A\w+: [^\n]+inside WSL\.\n\Z")

    def test_so_does_the_build_of_the_package(self) -> None:
        ended = self.on_windows("""
class Hook: root, app = "..", types.SimpleNamespace(display_warning=print)
sys.modules["hatchling.builders.hooks.plugin.interface"] = types.SimpleNamespace(BuildHookInterface=Hook)
runpy.run_module("wheel_hook")["Library"]().initialize("standard", {})""")
        self.assertEqual((ended.returncode, ended.stderr), (0, ""))
        self.assertIn("inside WSL", ended.stdout)

    @unittest.skipUnless(shutil.which("git") and (ROOT / ".git").exists(), "this is no checkout")
    def test_its_git_checks_out_scripts_that_bash_can_run(self) -> None:
        for script in ("course", "mvnw", ".binder/postBuild"):
            text = subprocess.check_output(["git", "-c", "core.autocrlf=true", "cat-file", "--filters", f"HEAD:{script}"], cwd=ROOT)
            self.assertNotIn(b"\r", text)


class Maven(InAFolder):
    def failure(self, *lines: str) -> str:
        log = self.write("said", "\n".join(["[INFO] BUILD FAILURE", *(f"[ERROR] {line}" for line in lines)]))
        with mock.patch.object(process, "LOGS", self.folder), self.assertRaises(Failure) as caught:
            process.must(["sh", "-c", 'cat "$0"; false', log], "maven", "no library")
        return str(caught.exception).partition(" (the whole story")[0]

    def test_a_failed_download_is_told_with_its_cause(self) -> None:
        self.assertEqual(self.failure("Plugin p could not be resolved:", "\tuntrusted certificate", "-> [Help 1]"),
                         "no library: [ERROR] Plugin p could not be resolved: untrusted certificate")
        self.assertEqual(self.failure("Could not resolve dependencies", "dependency: d", "\tno route", "dependency: e", "\tno route"),
                         "no library: [ERROR] Could not resolve dependencies dependency: d no route")

    def test_other_errors_stay_one_line(self) -> None:
        self.assertEqual(self.failure("A.java: first", "B.java: second"), "no library: [ERROR] A.java: first")

    def test_the_manuals_pom_names_the_plugins_and_the_library_that_set_up_provides(self) -> None:
        for example in ("own-protocol", "hosted-library"):
            manual = (ROOT / "examples" / example / "pom.xml").read_text(encoding="utf-8")
            for name, version in answer.plugin_versions().items():
                self.assertIn(f"<artifactId>{name}</artifactId><version>{version}<", manual)
            self.assertIn(f"<distsys.version>{release.version()}<", manual)

    def test_the_manual_and_the_changelog_name_todays_version(self) -> None:
        manual = "".join(page.read_text(encoding="utf-8") for page in (ROOT / "docs").glob("*.md"))
        self.assertEqual(set(re.findall(r"distsys:distsys[\w-]*:([\d.]+)", manual)), {release.version()})
        self.assertIn(f"\n## {release.version()}\n", (ROOT / "CHANGELOG.md").read_text(encoding="utf-8"))


if __name__ == "__main__":
    unittest.main()

"""The ReadyToRun compiler of the SDK's runtime."""
import json
import os
import subprocess
import tempfile
from pathlib import Path

DOWNLOAD = """<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup><TargetFramework>net10.0</TargetFramework></PropertyGroup>
  <Target Name="NameCrossgen" BeforeTargets="CollectPackageDownloads">
    <ItemGroup>
      <PackageDownload Include="microsoft.netcore.app.crossgen2.$(NETCoreSdkPortableRuntimeIdentifier)" Version="[$(BundledNETCoreAppPackageVersion)]" />
    </ItemGroup>
  </Target>
</Project>"""


class Crossgen:
    def __init__(self):
        """Downloads the compiler unless NuGet's cache has it."""
        names = ["NuGetPackageRoot", "NETCoreSdkPortableRuntimeIdentifier", "BundledNETCoreAppPackageVersion", "NetCoreRoot"]
        with tempfile.TemporaryDirectory() as work:
            project = Path(work, "crossgen.csproj")
            project.write_text(DOWNLOAD)
            found = subprocess.check_output(["dotnet", "msbuild", project, "-restore", "-t:NameCrossgen", f"-getProperty:{','.join(names)}"])
        packages, platform, version, dotnet = map(json.loads(found)["Properties"].get, names)
        self.frameworks = [f"-r:{dotnet}shared/Microsoft.{name}.App/{version}/*.dll" for name in ("NETCore", "AspNetCore")]
        self.program = Path(packages, f"microsoft.netcore.app.crossgen2.{platform}", version, "tools/crossgen2")

    def compile(self, source, result, options=()):
        command = [self.program, source, "-O", "--parallelism:1", "-o", result, *options, *self.frameworks]
        collector = {"DOTNET_gcServer": "0", "DOTNET_gcConcurrent": "0", "DOTNET_GCgen0size": "4000000"}
        subprocess.run(command, check=True, stdout=subprocess.DEVNULL, env=os.environ | collector)

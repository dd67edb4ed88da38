# The SDK, a browser and micromamba. The tests fetch the other programs: see CONTRIBUTING.md.
FROM debian:12
RUN apt-get update \
 && apt-get install -y --no-install-recommends ca-certificates chromium-headless-shell curl git openssh-client procps \
 && rm -rf /var/lib/apt/lists/* \
 && useradd --create-home --shell /bin/bash developer
COPY --from=mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/
RUN micromamba create --yes --prefix /opt/dotnet --override-channels --channel conda-forge dotnet=10 \
 && micromamba clean --all --yes \
 && ln -s /opt/dotnet/lib/dotnet/dotnet /usr/local/bin/dotnet
ENV DOTNET_ROOT=/opt/dotnet/lib/dotnet DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1
USER developer

# The SDK, a browser and micromamba. The tests fetch the other programs: see CONTRIBUTING.md.
FROM debian:12
RUN apt-get update \
 && apt-get install -y --no-install-recommends \
      ca-certificates chromium-headless-shell curl git libicu72 openssh-client procps \
 && rm -rf /var/lib/apt/lists/* \
 && useradd --create-home --shell /bin/bash developer
COPY --from=mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/
# Neither Debian nor conda-forge has .NET 11, so it comes from Microsoft's script.
RUN curl --fail --location --output /tmp/dotnet-install.sh https://dot.net/v1/dotnet-install.sh \
 && bash /tmp/dotnet-install.sh --channel 11.0 --install-dir /opt/dotnet \
 && rm /tmp/dotnet-install.sh \
 && ln -s /opt/dotnet/dotnet /usr/local/bin/dotnet
ENV DOTNET_ROOT=/opt/dotnet DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1
USER developer

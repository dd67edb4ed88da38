# Three images from one file, built at the top of the repository:
#   docker build -f deploy/Dockerfile --target node -t gossiplab-node .
#   docker build -f deploy/Dockerfile --target dashboard -t gossiplab-dashboard .
#   docker build -f deploy/Dockerfile --target worker -t gossiplab-worker .

FROM ubuntu:26.04 AS build
RUN apt-get update \
 && apt-get install -y --no-install-recommends ca-certificates dotnet-sdk-11.0 \
 && rm -rf /var/lib/apt/lists/*
ENV DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1
WORKDIR /source
# What is restored changes seldom; a change of code alone does not fetch packages again.
COPY Directory.Build.props Directory.Packages.props global.json ./
COPY GossipLab.Core/GossipLab.Core.csproj GossipLab.Core/Deterministic.props GossipLab.Core/
COPY GossipLab.Membership/GossipLab.Membership.csproj GossipLab.Membership/
COPY GossipLab.Node/GossipLab.Node.csproj GossipLab.Node/
COPY GossipLab.Workers/GossipLab.Workers.csproj GossipLab.Workers/
COPY GossipLab.Simulation/GossipLab.Simulation.csproj GossipLab.Simulation/
COPY GossipLab.Analysis/GossipLab.Analysis.csproj GossipLab.Analysis/
COPY GossipLab.UserNodes/GossipLab.UserNodes.csproj GossipLab.UserNodes/
COPY GossipLab.Labs/GossipLab.Labs.csproj GossipLab.Labs/Portable.props GossipLab.Labs/
COPY GossipLab.Teaching/GossipLab.Teaching.csproj GossipLab.Teaching/
COPY GossipLab.Views/GossipLab.Views.csproj GossipLab.Views/
COPY GossipLab.Services/GossipLab.Services.csproj GossipLab.Services/
COPY GossipLab.Operations/GossipLab.Operations.csproj GossipLab.Operations/
COPY GossipLab.Web/GossipLab.Web.csproj GossipLab.Web/StaticAssets.targets GossipLab.Web/
RUN dotnet restore GossipLab.Web/GossipLab.Web.csproj
COPY . .
# The build context has no Git tags. For a release, add --build-arg MinVerVersionOverride=2.1.0.
ARG MinVerVersionOverride
RUN dotnet publish GossipLab.Node/GossipLab.Node.csproj -c Release --no-restore -p:UseAppHost=false -o /app/node
RUN dotnet publish GossipLab.Web/GossipLab.Web.csproj -c Release -p:UseAppHost=false -o /app/dashboard

FROM build AS build-worker
RUN dotnet publish GossipLab.Cli/GossipLab.Cli.csproj -c Release -p:UseAppHost=false -p:WithOptionalParts=true -o /app/worker

FROM ubuntu:26.04 AS runtime
RUN apt-get update \
 && apt-get install -y --no-install-recommends aspnetcore-runtime-11.0 \
 && rm -rf /var/lib/apt/lists/* \
 && useradd --system --uid 10001 --no-create-home --shell /usr/sbin/nologin gossiplab \
 && install -d -o gossiplab -g gossiplab /data
ENV DOTNET_NOLOGO=1 DOTNET_EnableDiagnostics=0
WORKDIR /app
USER 10001

FROM runtime AS dashboard
COPY --from=build /app/dashboard .
ENV ASPNETCORE_URLS=http://*:5080
EXPOSE 5080
ENTRYPOINT ["dotnet", "GossipLab.Web.dll"]

FROM runtime AS worker
COPY --from=build-worker /app/worker .
ENTRYPOINT ["dotnet", "gossiplab.dll", "work"]

# The last stage is what a build without --target makes.
FROM runtime AS node
COPY --from=build /app/node .
ENV GOSSIPLAB_BIND=any GOSSIPLAB_DATA=/data
VOLUME /data
EXPOSE 8080
HEALTHCHECK --interval=10s --timeout=3s --start-period=5s --retries=3 \
  CMD ["bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/8080 && printf 'GET /healthz HTTP/1.0\\r\\n\\r\\n' >&3 && grep -q ' 200 ' <&3"]
ENTRYPOINT ["dotnet", "GossipLab.Node.dll"]

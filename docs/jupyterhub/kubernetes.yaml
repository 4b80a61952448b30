# Values for the Helm chart of Zero to JupyterHub. Replace example.org and the OAuth credentials with your own.

# Do not remove the authenticator: the chart's default accepts any name with any password on a public address, and whoever
# logs in can run programs in your cluster. For other providers, see "Authentication and authorization" at z2jh.jupyter.org.
hub:
  config:
    JupyterHub:
      authenticator_class: github
    GitHubOAuthenticator:
      client_id: your-client-id
      client_secret: your-client-secret
      oauth_callback_url: https://hub.example.org/hub/oauth_callback
      # The GitHub accounts of your class. Nobody can log in while this list is empty.
      allowed_users: []

proxy:
  https:
    enabled: true
    hosts: [hub.example.org]
    letsencrypt:
      contactEmail: you@example.org

singleuser:
  image:
    # Built with the Dockerfile beside this file, and pushed to a registry that your cluster can read.
    name: registry.example.org/paxoslab
    tag: "1"
  cmd: [paxoslab, singleuser]
  memory:
    guarantee: 512M
    limit: 2G
  cpu:
    limit: 2

# Stops a lab that nobody has used for an hour. Its user's work stays on a volume.
cull:
  enabled: true
  timeout: 3600

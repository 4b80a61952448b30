# JupyterHub on one machine: everybody with an account there gets a lab of their own.
import sys

c = get_config()  # noqa: F821

c.JupyterHub.bind_url = "http://:8000"
# c.JupyterHub.ssl_cert = "/etc/ssl/hub.crt"
# c.JupyterHub.ssl_key = "/etc/ssl/hub.key"

# JupyterHub 5 lets nobody log in by default. To admit only some accounts, set allowed_users instead.
c.Authenticator.allow_all = True
# c.Authenticator.allowed_users = {"asha", "ben"}

c.Spawner.cmd = ["paxoslab", "singleuser"]
# c.Spawner.args = ["--notebooks", "/srv/my-course"]

# Stops a lab that nobody has used for an hour: pip install jupyterhub-idle-culler
c.JupyterHub.services = [
    {
        "name": "idle-culler",
        "command": [sys.executable, "-m", "jupyterhub_idle_culler", "--timeout=3600"],
    }
]
c.JupyterHub.load_roles = [
    {
        "name": "idle-culler",
        "scopes": ["list:users", "read:users:activity", "read:servers", "delete:servers"],
        "services": ["idle-culler"],
    }
]

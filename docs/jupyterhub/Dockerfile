# The lab of one user. Build it in the folder that holds the file that `npm pack` has made.
FROM node:26-slim

COPY paxoslab-*.tgz /tmp/
RUN npm install --global /tmp/paxoslab-*.tgz && rm /tmp/paxoslab-*.tgz

# Kubernetes runs it as user 1000, and mounts the user's volume here.
ENV HOME=/home/jovyan
WORKDIR /home/jovyan
USER 1000
CMD ["paxoslab", "singleuser"]

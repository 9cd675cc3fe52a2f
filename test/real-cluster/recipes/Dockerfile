FROM busybox:1.37.0
COPY health /www/

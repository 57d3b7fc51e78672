# Settings of the service. `scrip config show --effective` lists all of them.
data: /var/lib/scrip
http-addr: 127.0.0.1:8080
ops-addr: 127.0.0.1:8081 # commands find its token with --data /var/lib/scrip
# The same port can ask operators for certificates: ops-cert, ops-key and ops-client-ca name the files.
# A stopping server serves on for so long after /readyz has said no, until load balancers have noticed.
stop-after: 5s

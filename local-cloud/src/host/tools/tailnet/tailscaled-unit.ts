/** As Tailscale’s own package has it. The environment prevents connections outside the site. */
export const tailscaledUnit = `[Unit]
Description=Tailscale node agent

[Service]
Type=notify
Environment=TS_NO_LOGS_NO_SUPPORT=true TS_DISABLE_PORTMAPPER=1 TS_DEBUG_USE_DERP_HTTP=1
ExecStartPre=/bin/mkdir -p /run/tailscale /var/lib/tailscale
ExecStart=/usr/bin/tailscaled --state=/var/lib/tailscale/tailscaled.state --socket=/run/tailscale/tailscaled.sock --port=41641
Restart=on-failure

[Install]
WantedBy=multi-user.target
`

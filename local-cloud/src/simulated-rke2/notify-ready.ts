import { execFile } from 'node:child_process'

/** Sends sd_notify READY=1, so that `systemctl start` returns. Does nothing without systemd. */
export function notifyReady(): void {
  execFile('systemd-notify', ['--ready'], () => undefined)
}

// Package loglimit limits repeated log lines to one per key per minute and counts those suppressed.
package loglimit

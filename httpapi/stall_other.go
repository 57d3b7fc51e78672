//go:build !linux

package httpapi

import "time"

func socketIdleTime(*trackedConn) (silent time.Duration, gone, known bool) { return 0, false, false }

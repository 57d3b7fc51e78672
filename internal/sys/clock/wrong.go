package clock

import (
	"fmt"
	"os"
	"strings"
	"time"
	"unsafe"
)

// skewVariable names the environment variable with the argument of skewedNow. It is empty, unless the
// linker sets it for bin/scrip-wrongclock.
var skewVariable string

func now() time.Time {
	if skewVariable == "" {
		return time.Now()
	}

	return skewedNow(os.Getenv(skewVariable))
}

// skewedNow adds the skew that a file holds, such as "1h" or "-90s". The file may change at any time.
// Without it, there is no skew.
func skewedNow(file string) time.Time {
	right := time.Now()
	text, err := os.ReadFile(file)
	if err != nil {
		return right
	}
	by, err := time.ParseDuration(strings.TrimSpace(string(text)))
	if err != nil {
		panic(fmt.Sprintf("%s: %v", file, err)) // only tests are built like this
	}
	return jumped(right, by)
}

// jumped shifts only the wall-clock reading. Time.Add would shift the monotonic reading too, hiding
// the jump.
func jumped(t time.Time, by time.Duration) time.Time {
	type layout struct { // of time.Time: a bit, 33 of seconds, 30 of nanoseconds; then the monotonic reading
		wall uint64
		ext  int64
		loc  *time.Location
	}
	wrong := t
	(*layout)(unsafe.Pointer(&wrong)).wall += uint64(by/time.Second) << 30
	if wrong.Sub(t) != 0 || wrong.UnixNano()-t.UnixNano() != int64(by) {
		panic(fmt.Sprintf("%s: %v is no number of seconds, or this version of Go has another time.Time", skewVariable, by))
	}
	return wrong
}

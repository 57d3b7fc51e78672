package domain

import (
	"testing"
)

// Without this names that only this machine knows would be kept for all of them.
func TestZones(t *testing.T) {
	var z zones
	for _, name := range []string{"", "UTC", "Europe/Berlin", "Pacific/Kiritimati", "Etc/GMT+12", "Europe/Berlin"} {
		if zone, err := z.Find(name); err != nil || zone.String() != ZoneName(name) {
			t.Errorf("%q: %v, %v", name, zone, err)
		}
	}
	for _, name := range []string{"Local", "localtime", "posix/Europe/Berlin", "right/Europe/Berlin", "Europe", "CEST",
		"+02:00", "/etc/localtime", "../Europe/Berlin", "Europe/../Europe/Berlin", " Europe/Berlin", "Europe//Berlin", "Europe/./Berlin"} {
		if zone, err := z.Find(name); err == nil {
			t.Errorf("%q is taken for %v", name, zone)
		}
	}
}

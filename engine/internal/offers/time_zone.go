package offers

import (
	"cmp"
	"errors"
	"path"
	"sync"
	"time"
	_ "time/tzdata"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
)

// zones are the time zones by their IANA names. Looking one up reads a file, and every
// use that counts within a day asks for one; there are some six hundred.
type zones struct{ known sync.Map } // name to *time.Location

var errNoZone = errors.New("is not an IANA time zone such as Europe/Berlin")

// Find returns a zone; the empty name is UTC. What begins with a small letter is no
// zone, although a machine may keep such files beside its zones; and "Local" would be
// another one on every machine. Nor is Europe//Berlin, which only a machine that has zones
// in files would find, under as many names as there are strokes.
func (z *zones) Find(name string) (*time.Location, error) {
	if zone, ok := z.known.Load(name); ok {
		return zone.(*time.Location), nil
	}
	if name == "Local" || name != "" && (name[0] < 'A' || name[0] > 'Z' || path.Clean(name) != name) {
		return nil, errNoZone
	}
	zone, err := time.LoadLocation(name)
	if err != nil {
		return nil, errNoZone
	}
	z.known.Store(name, zone)
	return zone, nil
}

// IsZone returns why a name is that of no zone.
func IsZone(name string) error {
	_, err := new(zones).Find(name)
	return err
}

// CheckZone refuses a name that no zone has.
func (e *Offers) CheckZone(c *core.Call, key, field, name string) error {
	if _, err := e.Zones.Find(name); err != nil {
		return core.Field(c, key, field, err.Error())
	}
	return nil
}

// ZoneOf is the zone by whose clocks a campaign counts. A name that this machine does
// not know, since another one proposed it, is UTC.
func (e *Offers) ZoneOf(p *catalog.Project, c *catalog.Campaign) *time.Location {
	zone, err := e.Zones.Find(cmp.Or(c.TimeZone, p.TimeZone))
	if err != nil {
		return time.UTC
	}
	return zone
}

// projectZone returns the time zone of the caller's project.
func (e *Offers) projectZone(c core.Call) *time.Location {
	return e.ZoneOf(ProjectOf(&c, e.core.Catalog.View()), new(catalog.Campaign))
}

// ZoneShown is the name of a project's zone as answers give it.
func ZoneShown(name string) string {
	if name == "" {
		return time.UTC.String()
	}
	return name
}

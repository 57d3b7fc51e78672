package domain

import (
	"cmp"
	"errors"
	"path"
	"sync"
	"time"
	_ "time/tzdata"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
)

// zones caches time zones by IANA name, since loading one reads a file. There are about 600.
type zones struct{ known sync.Map } // name to *time.Location

var errNoZone = errors.New("is not an IANA time zone such as Europe/Berlin")

// Find returns a zone; "" is UTC. It rejects machine-dependent names: "Local", lowercase files in
// the zone directory, and unclean paths such as Europe//Berlin, which would also grow the cache
// without bound.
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

// ValidateTimeZone returns an error if name is not a time zone.
func ValidateTimeZone(name string) error {
	_, err := new(zones).Find(name)
	return err
}

// CheckZone rejects an unknown time zone.
func (svc *Service) CheckZone(c *core.Call, key, field, name string) error {
	if _, err := svc.Zones.Find(name); err != nil {
		return core.Field(c, key, field, err.Error())
	}
	return nil
}

// ZoneOf returns the campaign's time zone, or else the project's. A zone unknown to this node falls
// back to UTC.
func (svc *Service) ZoneOf(p *catalog.Project, c *catalog.Campaign) *time.Location {
	if c == nil {
		return svc.zoneOrUTC(p.TimeZone)
	}

	return svc.zoneOrUTC(cmp.Or(c.TimeZone, p.TimeZone))
}

func (svc *Service) zoneOrUTC(name string) *time.Location {
	if name == "" {
		return time.UTC
	}

	zone, err := svc.Zones.Find(name)
	if err != nil {
		return time.UTC
	}

	return zone
}

// ProjectZone returns the time zone of the caller's project.
func (svc *Service) ProjectZone(c *core.Call) *time.Location {
	return svc.ZoneOfProject(ProjectOf(c, svc.core.Catalog.View()))
}

// ZoneOfProject returns the time zone of the project's dates without a time.
func (svc *Service) ZoneOfProject(p *catalog.Project) *time.Location {
	return svc.zoneOrUTC(p.TimeZone)
}

// ZoneName returns a zone's name in responses.
func ZoneName(name string) string {
	if name == "" {
		return time.UTC.String()
	}
	return name
}

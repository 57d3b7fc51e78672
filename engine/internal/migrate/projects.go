package migrate

import (
	"context"
	"encoding/json"
	"fmt"
	"sync"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
)

// Change is a difference between the behaviour of the stored settings and that of this release.
type Change struct {
	Project string `json:"project"` // its name

	// Object is project, key, source or offer. ID and Name identify it.
	Object string `json:"object"`
	ID     string `json:"id"`
	Name   string `json:"name"`

	// Setting is the removed setting, and Was its value.
	Setting string `json:"setting"`
	Was     string `json:"was"`

	Effect string `json:"effect"`
	Action string `json:"action"`
}

// upgradeProjects ends the removed settings of the projects that have any, and lists the effects in the
// audit log. The engine ignores those settings, so no older node may serve beside this one.
func (m *Migration) upgradeProjects(ctx context.Context) error {
	if !m.supports(upgradedFormat) {
		return nil
	}

	v := m.node.Catalog.View().At(m.node.Clock.UnixMilli())
	olderCodes := sync.OnceValue(func() map[uint32]olderCodes { return findOlderCodes(m.node.Shards[0].State, v) })

	for _, p := range v.Projects() {
		if p.Upgraded != 0 {
			continue
		}

		old, err := readOldProject(v, p, v.Time())
		if err != nil {
			return err
		}

		old.olderCodes = olderCodes()[p.Ordinal]

		if err := m.upgradeProject(ctx, old); err != nil {
			return fmt.Errorf("project %s: %w", p.Name, err)
		}
	}

	return nil
}

// upgradeProject writes the notes first, so that a crash can repeat one but never loses one.
func (m *Migration) upgradeProject(ctx context.Context, p *oldProject) error {
	changes, err := p.changes()
	if err != nil {
		return err
	}

	// A project without changes is marked only once that excludes no node, which ends the search for codes.
	if len(changes) == 0 && !m.excludesOldNodes() {
		return nil
	}

	for _, c := range changes {
		m.node.Log.Warn("a removed setting no longer applies", "project", c.Project, "object", c.Object, "id", c.ID,
			"setting", c.Setting, "was", c.Was, "effect", c.Effect, "action", c.Action)
	}

	if err := m.raise(ctx, m.node.CatLog, upgradedFormat); err != nil {
		return err
	}

	for _, c := range changes {
		if err := m.audit(ctx, p.Ordinal, c); err != nil {
			return err
		}
	}

	m.changes = append(m.changes, changes...)

	return m.commit(ctx, coupon.Hash{}, p.command())
}

// audit records a change once, although every node of a cluster calls it.
func (m *Migration) audit(ctx context.Context, project uint32, c Change) error {
	note := &catalog.Note{Project: project, Event: c.Object + ".upgraded", Object: c.ID}

	fields := [][2]string{{"name", c.Name}, {"setting", c.Setting + ": " + c.Was}, {"consequence", c.Effect}, {"action", c.Action}}
	for _, field := range fields {
		value, err := json.Marshal(field[1])
		if err != nil {
			return err
		}

		note.Changes = append(note.Changes, catalog.NewChange(field[0], nil, value))
	}

	key := m.node.Catalog.View().Cluster().Derived().KeyHash([]byte(c.ID + " " + c.Setting + " " + c.Was))

	return m.commit(ctx, key, note)
}

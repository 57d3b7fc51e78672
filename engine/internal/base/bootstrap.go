package base

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/internal/durable"
)

// Bootstrap creates the cluster secret, the cluster entry, the default project and its first API
// key, in that order. After a crash, the next start or the catalog leader completes it.

const (
	// TokenCharsMin is the minimum length of a user-supplied token. Authentication attempts are not
	// limited, so it must be unguessable.
	TokenCharsMin = 32
)

func (e *Base) bootstrap(ctx context.Context) error {
	return e.byLeader(ctx, offers.DefaultProject, func() error {
		if err := e.bootstrapCluster(ctx); err != nil {
			return err
		}
		return e.bootstrapProject(ctx, offers.DefaultProject)
	})
}

// FinishProject completes an interrupted bootstrap of a project.
func (e *Base) FinishProject(ctx context.Context, name string) error {
	return e.byLeader(ctx, name, func() error { return e.bootstrapProject(ctx, name) })
}

// byLeader calls finish once this node leads the catalog or bootstrap is complete, retrying across
// leader changes.
func (e *Base) byLeader(ctx context.Context, project string, finish func() error) error {
	for again := false; ; {
		for !e.Core.IsAlone() && !e.isBootstrapped(project) && e.Core.CatLog.Leader() != e.Core.Host.NodeID() {
			select {
			case <-time.After(node.ReadAgain):
			case <-ctx.Done():
				return fmt.Errorf("cluster bootstrap is incomplete, and there is no leader to finish it: %w", ctx.Err())
			}
		}
		if !e.Core.IsAlone() { // a new leader may not have applied all entries yet
			if _, err := e.Core.CatLog.ReadIndex(ctx); err != nil {
				return fmt.Errorf("cluster bootstrap is incomplete: %w", err)
			}
		}
		err := finish()
		if core.IsDuplicate(err) && !e.Core.IsAlone() && !again {
			again = true // another node may have created it
			continue
		}
		if err == nil || e.Core.IsAlone() || ctx.Err() != nil || e.Core.CatLog.Leader() == e.Core.Host.NodeID() || e.isBootstrapped(project) {
			return err
		}
	}
}

func (e *Base) isBootstrapped(project string) bool {
	v := e.Core.Catalog.View()
	if c := v.Cluster(); c == nil || c.SigningKey == (catalog.Secret{}) {
		return false
	}
	p, ok := v.ProjectByRef(project)
	return ok && len(v.Keys(p.Ordinal)) > 0
}

func (e *Base) bootstrapCluster(ctx context.Context) error {
	secret, err := e.loadSecret()
	if err != nil {
		return err
	}
	cluster := e.Core.Catalog.View().Cluster()
	made := cluster == nil
	if made {
		_, err := e.Core.Change(ctx, catalog.Header{NotAfter: e.Core.NotAfter()}, &catalog.Init{
			ID: e.Core.Host.ClusterID(), Secret: secret, Slots: coupon.Slots, Shards: uint32(max(e.cfg.Logs, 1)), Currency: e.cfg.Currency})
		if err != nil {
			return fmt.Errorf("create the cluster: %w", err)
		}
		cluster = e.Core.Catalog.View().Cluster()
	}
	if cluster.Secret != secret {
		return fmt.Errorf("%s/%s is not the secret of this data directory; restore the correct file", e.cfg.Dir, node.SecretFile)
	}
	if e.cfg.Shards != 0 && cluster.Shards > 1 && e.cfg.Shards != int(cluster.Shards) {
		return fmt.Errorf("the data directory was created with %d shards, not %d; the number cannot be changed", cluster.Shards, e.cfg.Shards)
	}
	e.Core.Secret = cluster.Derived()
	return e.bootstrapSigning(ctx, made)
}

func (e *Base) bootstrapProject(ctx context.Context, name string) error {
	project, ok := e.Core.Catalog.View().ProjectByRef(name)
	if !ok {
		made := &catalog.CreateProject{Name: name, Currency: e.cfg.Currency, CaseSensitive: e.cfg.CaseSensitive, Defaults: e.cfg.Defaults}
		err := e.Offers.NewProject(ctx, made)
		if err == nil {
			_, err = e.Core.Change(ctx, catalog.Header{NotAfter: e.Core.NotAfter()}, made)
		}
		if err != nil {
			return fmt.Errorf("create the project: %w", err)
		}
		if project, ok = e.Core.Catalog.View().ProjectByRef(name); !ok {
			return fmt.Errorf("project %s is missing after creation", name)
		}
	}
	if len(e.Core.Catalog.View().Keys(project.Ordinal)) > 0 {
		if zone := offers.ZoneShown(project.TimeZone); e.cfg.TimeZone != "" && e.cfg.TimeZone != zone {
			e.Core.Log.Info("the setting time-zone applies only to a new data directory; change the project's time zone with PUT /v1/project", "project", name, "time_zone", zone)
		}
		if whose := offers.DefaultsShown(project); e.cfg.Defaults != "" && e.cfg.Defaults != whose {
			e.Core.Log.Warn("the setting defaults applies only to a new data directory; change the project's defaults with PUT /v1/project", "project", name, "defaults", whose)
		}
		return nil
	}
	if project.TimeZone != e.cfg.TimeZone { // the fence of this change is raised once there are shards
		_, err := e.Core.Change(ctx, catalog.Header{NotAfter: e.Core.NotAfter()}, &catalog.UpdateProject{
			Project: project.Ordinal, TimeZone: catalog.Set(e.cfg.TimeZone)})
		if err != nil {
			return fmt.Errorf("set the time zone of the project: %w", err)
		}
	}
	first := Credentials{e.cfg.AppID, e.cfg.AppToken}
	if first.AppID == "" {
		first = Credentials{"app_" + core.RandomText(10), core.RandomText(core.TokenBytes)}
	}
	_, err := e.Core.Change(ctx, catalog.Header{NotAfter: e.Core.NotAfter()}, &catalog.CreateKey{
		Project: project.Ordinal, AppID: first.AppID, Name: "first key", Class: catalog.ServerKey, Role: core.RoleAdmin,
		Token: sha256.Sum256([]byte(first.AppToken))})
	if err != nil {
		return fmt.Errorf("create the first key: %w", err)
	}
	if len(first.AppToken) < TokenCharsMin {
		e.Core.Log.Warn("the token of the first key is short, and can be guessed", "least_chars", TokenCharsMin)
	}
	e.FirstKey = &first
	return nil
}

// loadSecret reads the secret file. If it is missing, it is recreated from the catalog or
// generated.
func (e *Base) loadSecret() (catalog.Secret, error) {
	path := e.Core.FS.PathJoin(e.cfg.Dir, node.SecretFile)
	var s catalog.Secret
	text, err := durable.ReadFile(e.Core.FS, path)
	if err == nil {
		if err := s.UnmarshalText([]byte(strings.TrimSpace(string(text)))); err != nil {
			return s, fmt.Errorf("%s: %w", path, err)
		}
		return s, nil
	}
	if !errors.Is(err, fs.ErrNotExist) {
		return s, err
	}
	if c := e.Core.Catalog.View().Cluster(); c != nil {
		s = c.Secret
	} else {
		rand.Read(s[:]) // never fails
	}
	return s, durable.WritePrivateFile(e.Core.FS, e.Core.FS.PathJoin(e.cfg.Dir, node.SecretFile), hex.AppendEncode(nil, s[:]))
}

// bootstrapSigning ensures a bearer token signing key. An upgraded directory keeps accepting its
// outstanding tokens. A restored one gets a new key, since the old one was in a backup and may have
// been rotated.
func (e *Base) bootstrapSigning(ctx context.Context, made bool) error {
	known := e.Core.Catalog.View().Cluster().SigningKey != catalog.Secret{}
	if known && e.Node.Recovery == nil {
		return nil
	}
	until := int64(0)
	if !made && e.Node.Recovery == nil {
		until = e.Core.NotAfter() + core.BearerSeconds*1000
	}
	if err := e.Core.SignAnew(ctx, until); err != nil {
		return fmt.Errorf("create the bearer token signing key: %w", err)
	}
	return nil
}

package access

import (
	"context"
	"encoding/json"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Last use is tracked per key to the hour. Requests record it in memory and each node flushes
// periodically, writing one document per hour and active key.

var keyUseKind = core.DocumentKind{Kind: catalog.DocumentKeyUse, Name: "key use", Op: core.OpKeyUse, Invalid: wire.KeyInvalidPayload}

// keyUseFlushInterval is the flush interval, and the most a crash can lose.
const keyUseFlushInterval = 10 * time.Minute

// keyUses holds the Unix hour in which this node last saw each key.
type keyUses struct {
	hours sync.Map // uint32 by key ordinal
}

// hour returns 0 for a key that this node has not seen.
func (u *keyUses) hour(key uint32) uint32 {
	if last, ok := u.hours.Load(key); ok {
		return last.(uint32)
	}

	return 0
}

func hourOf(millis int64) uint32 { return uint32(millis / time.Hour.Milliseconds()) }

func (u *keyUses) record(key uint32, now int64) {
	if hour := hourOf(now); u.hour(key) < hour { // avoid cache line contention
		u.hours.Store(key, hour)
	}
}

type keyUse struct {
	Hour uint32 `json:"hour"`
}

func storedUseHour(v catalog.View, k *catalog.Key) uint32 {
	var use keyUse
	if d, ok := v.DocumentByRef(k.Project, keyUseKind.Kind, k.ID); ok && domain.ReadContent(d.Body, &use) != nil {
		return 0
	}
	return use.Hour
}

// lastUsed returns the start of the hour of last use, or zero.
func (p *Service) lastUsed(v catalog.View, k *catalog.Key) wire.Time {
	hour := max(storedUseHour(v, k), p.keyUses.hour(k.Ordinal))
	return wire.Time(int64(hour) * time.Hour.Milliseconds())
}

func (p *Service) writeKeyUses(ctx context.Context) {
	t := time.NewTicker(keyUseFlushInterval)
	defer t.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
		if err := p.storeKeyUses(ctx); err != nil && ctx.Err() == nil {
			p.core.Log.Info("failed to store key usage times; retrying later", "error", err)
		}
	}
}

func (p *Service) storeKeyUses(ctx context.Context) error {
	v := p.core.Catalog.View()
	for ordinal, last := range p.keyUses.hours.Range {
		k, hour := v.Key(ordinal.(uint32)), last.(uint32)
		if k == nil || storedUseHour(v, k) >= hour {
			continue
		}
		c := core.SystemCall(k.Project)
		_, err := p.domain.UpsertDocument(ctx, &c, keyUseKind, domain.Upsert{Key: k.ID, Request: hour, Edit: func(old []byte) ([]byte, error) {
			var there keyUse
			if err := domain.ReadContent(old, &there); err != nil {
				return nil, err
			}
			return json.Marshal(keyUse{max(there.Hour, hour)}) // another node may have seen it later
		}})
		if err != nil {
			return err
		}
	}
	return nil
}

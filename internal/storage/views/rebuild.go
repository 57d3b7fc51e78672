package views

import (
	"errors"
	"time"
)

// rebuildPause rate limits rebuilds on a failing disk.
const rebuildPause = 5 * time.Second

// damage reports an unusable store.
type damage struct {
	generation int // of the affected store
	err        error
}

// damaged requests a rebuild without blocking.
func (v *Views) damaged(generation int, err error) {
	select {
	case v.damage <- damage{generation, err}:
	default:
	}
}

// runRebuilds upgrades an outdated store (V8), and replaces damaged stores with empty ones for the
// followers to refill (V6).
func (v *Views) runRebuilds() {
	defer v.work.Done()
	v.upgradeStore()
	for {
		select {
		case d := <-v.damage:
			if !v.rebuild(d) {
				continue
			}
		case <-v.running.Done():
			return
		}
		select {
		case <-time.After(rebuildPause):
		case <-v.running.Done():
			return
		}
	}
}

// rebuild returns false if the damaged store was already replaced.
func (v *Views) rebuild(d damage) bool {
	v.mu.Lock()
	defer v.mu.Unlock()
	if d.generation != v.generation {
		return false
	}
	v.log.Warn("views: rebuilding", "dir", v.storeDir(), "reason", d.err)
	v.generation = v.newGeneration()
	for _, f := range v.followers {
		f.successor = nil
		f.unpublish()
	}
	v.rebuilds.Add(1)
	var errs []error
	if v.db != nil {
		errs = append(errs, v.db.Close())
		v.db = nil
	}
	errs = append(errs, v.cfg.FS.RemoveAll(v.storeDir()))
	db, err := v.openStore()
	if err != nil {
		v.log.Error("views: cannot start the rebuild; will retry", "error", errors.Join(append(errs, err)...))
		v.damaged(v.generation, err)
		return true
	}
	v.db = db
	for i := range v.followers {
		v.Notify(i)
	}
	return true
}

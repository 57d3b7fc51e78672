package shard

import "github.com/cespare/xxhash/v2"

// Digest hashes the entire state, for tests, audits and backups. Replicas at the same index have
// the same digest (S9). It must run on the Apply goroutine.
func (s *Shard) Digest() (uint64, error) {
	f, err := s.Snapshot()
	if err != nil {
		return 0, err
	}
	defer func() {
		f.Release()
		s.dropSnapshot()
	}()
	h := xxhash.New()
	if _, err := f.WriteTo(h); err != nil {
		return 0, err
	}
	return h.Sum64(), nil
}

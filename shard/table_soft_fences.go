package shard

// softFences holds the index of each project's FenceSoft, by ordinal. It is guarded by meta, and is
// empty on a server that has never been in a cluster.
type softFences []uint64

func (f softFences) of(project uint32) uint64 {
	if int(project) >= len(f) {
		return 0
	}

	return f[project]
}

func (f *softFences) raise(project uint32, index uint64) {
	for len(*f) <= int(project) {
		*f = append(*f, 0)
	}

	(*f)[project] = max((*f)[project], index)
}

// SoftFence returns the catalog index below which a project's evaluations are stale, unless they
// have Header.AfterBarrier.
func (s *Shard) SoftFence(project uint32) uint64 {
	s.meta.RLock()
	defer s.meta.RUnlock()

	return max(s.projectFence(project), s.softFences.of(project))
}

// softFenceFor returns the soft fence that applies to a command, or 0.
func (s *Shard) softFenceFor(h *Header, project uint32) uint64 {
	if h.AfterBarrier {
		return 0
	}

	return s.softFences.of(project)
}

func (f softFences) write(w *snapshotWriter) {
	w.u32(uint32(len(f)))

	for _, index := range f {
		w.u64(index)
	}
}

func readSoftFences(r *snapshotReader) softFences {
	projects := r.u32()
	if projects == 0 || projects > projectsMax {
		r.fail("soft fences")
		return nil
	}

	fences := make(softFences, projects)
	for i := range fences {
		fences[i] = r.u64()
	}

	return fences
}

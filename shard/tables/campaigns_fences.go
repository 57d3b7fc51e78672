package tables

// fenceList holds a catalog index for each project, by ordinal.
type fenceList []uint64

func (f fenceList) of(project uint32) uint64 {
	if int(project) >= len(f) {
		return 0
	}

	return f[project]
}

func (f *fenceList) raise(project uint32, index uint64) {
	for len(*f) <= int(project) {
		*f = append(*f, 0)
	}

	(*f)[project] = max((*f)[project], index)
}

// ProjectFence returns the catalog index below which a project's evaluations are stale.
func (t *Campaigns) ProjectFence(project uint32) uint64 { return t.fences.of(project) }

// SoftFence is ProjectFence for evaluations that did not wait for the read barrier.
func (t *Campaigns) SoftFence(project uint32) uint64 { return t.softFences.of(project) }

// CampaignFence is ProjectFence for a campaign.
func (t *Campaigns) CampaignFence(ordinal uint32) uint64 {
	if c := t.row(ordinal); c != nil {
		return c.fence
	}

	return 0
}

// Fence returns the higher of the project and campaign fences.
func (t *Campaigns) Fence(project, campaign uint32) uint64 {
	return max(t.ProjectFence(project), t.CampaignFence(campaign))
}

// RaiseProjectFence raises a project's fence. A lower index changes nothing (P7).
func (t *Campaigns) RaiseProjectFence(project uint32, index uint64) {
	t.locks.holdShared()
	t.fences.raise(project, index)
}

// RaiseSoftFence raises a project's soft fence.
func (t *Campaigns) RaiseSoftFence(project uint32, index uint64) {
	t.locks.holdShared()
	t.softFences.raise(project, index)
}

// RaiseCampaignFence raises the fence of an existing campaign.
func (t *Campaigns) RaiseCampaignFence(ordinal uint32, index uint64) {
	c := t.edit(ordinal)
	c.fence = max(c.fence, index)
}

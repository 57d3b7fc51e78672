package tables

// Campaign registers a campaign before its first code, or ends it, which deletes its codes.
type Campaign struct {
	Ordinal      uint32 // dense, from 1
	Project      uint32
	CreatedIndex uint64 // catalog index of its creation
	Limit        int64  // uses of each code; Unlimited for no limit
	PerCustomer  int64  // uses of each code per customer; 0 for no limit
	Gift         int64  // balance of each code
	IsGift       bool
	Currency     uint16
	Ended        bool
	// Referral marks codes that anyone except their holder may redeem.
	Referral bool
}

// Campaigns holds the campaigns with their counters, and the fences of campaigns and projects. It is
// shared state. Changes to the counters of an unknown campaign, such as 0, are ignored.
type Campaigns struct {
	locks *locks

	rows       []*campaignRow // by ordinal; nil for an unknown one
	fences     fenceList
	softFences fenceList // empty on a server that has never been in a cluster

	undo map[uint32]campaignRow // nil without an open snapshot
}

type campaignRow struct {
	Campaign
	Counters

	fence   uint64
	endedAt int64 // replicated time; 0: not ended

	// countedFrom is the first record counted per customer, or 0 if that limit never changed.
	countedFrom uint64
	reopened    uint64 // not in snapshots; see Reopened
}

func (t *Campaigns) open(locks *locks) {
	t.locks = locks
	t.rows = make([]*campaignRow, 1)
	t.fences = make(fenceList, 1)
}

// row returns nil for 0 or an unknown ordinal.
func (t *Campaigns) row(ordinal uint32) *campaignRow {
	if int(ordinal) >= len(t.rows) {
		return nil
	}

	return t.rows[ordinal]
}

// edit is row for a change.
func (t *Campaigns) edit(ordinal uint32) *campaignRow {
	c := t.row(ordinal)
	if c == nil {
		return nil
	}

	t.locks.holdShared()

	if t.undo != nil {
		if _, isSaved := t.undo[ordinal]; !isSaved {
			t.undo[ordinal] = *c
		}
	}

	return c
}

// Get returns a campaign's current terms, and whether it exists.
func (t *Campaigns) Get(ordinal uint32) (Campaign, bool) {
	if c := t.row(ordinal); c != nil {
		return c.Campaign, true
	}

	return Campaign{}, false
}

// IsEnded reports whether a campaign exists and has ended.
func (t *Campaigns) IsEnded(ordinal uint32) bool {
	c := t.row(ordinal)
	return c != nil && c.Ended
}

// IsOpen reports whether a campaign belongs to the project and has not ended. Campaign 0 is always open.
func (t *Campaigns) IsOpen(project, ordinal uint32) bool {
	c := t.row(ordinal)
	return ordinal == 0 || c != nil && c.Project == project && !c.Ended
}

// Put adds a campaign unless it exists, and ends it if campaign.Ended is set.
func (t *Campaigns) Put(campaign Campaign, now int64) {
	t.locks.holdShared()
	t.extend(campaign.Ordinal)
	t.fences.raise(campaign.Project, 0)

	c := t.edit(campaign.Ordinal)
	if c == nil {
		c = &campaignRow{Campaign: campaign, fence: campaign.CreatedIndex}
		t.rows[campaign.Ordinal] = c
	}

	if campaign.Ended {
		c.Ended, c.endedAt = true, now
	}
}

func (t *Campaigns) extend(ordinal uint32) {
	if missing := int(ordinal) + 1 - len(t.rows); missing > 0 {
		t.rows = append(t.rows, make([]*campaignRow, missing)...)
	}
}

// SetTerms changes the defaults of an existing campaign's codes, from the record next on.
func (t *Campaigns) SetTerms(ordinal uint32, limit, perCustomer, gift int64, next uint64) {
	c := t.edit(ordinal)
	if c.PerCustomer != perCustomer {
		c.countedFrom = countedFrom(c.PerCustomer, c.countedFrom, perCustomer, next)
	}

	c.Limit, c.PerCustomer, c.Gift = limit, perCustomer, gift
}

// InitialBalance returns a new card's balance, from sp or its campaign.
func (t *Campaigns) InitialBalance(ordinal uint32, sp *Spec) (gift int64, currency uint16, isCard bool) {
	if sp.has(SpecGift) {
		return sp.Gift, sp.Currency, true
	}

	if c := t.row(ordinal); c != nil && c.IsGift {
		return c.Gift, c.Currency, true
	}

	return 0, 0, false
}

// Reopen notes that a code of the campaign may be free again as of record seq.
func (t *Campaigns) Reopen(ordinal uint32, seq uint64) {
	if c := t.edit(ordinal); c != nil {
		c.reopened = seq
	}
}

// Reopened returns the sequence of the last Reopen, or 0.
func (t *Campaigns) Reopened(ordinal uint32) uint64 {
	if c := t.row(ordinal); c != nil {
		return c.reopened
	}

	return 0
}

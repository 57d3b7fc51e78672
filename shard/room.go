package shard

// Who may take how much of the memory. Each rule leaves room for what matters more than it: many codes at once for
// redemptions, and those for switching off, deleting and giving back. All replicas decide alike, by the records
// and the log's active version alone (P10).

// RoomVersion is the active version of the log since which many codes leave a share to others, and the reserve
// lies above the budget.
const RoomVersion = 3

// BudgetNeeds is the active version of the log that a budget needs.
func BudgetNeeds(budget int64) uint32 {
	if budget > budgetBytesMaxOnce {
		return RoomVersion
	}
	return 1
}

// Follow tells the active version of the log, before the entries that it holds for are applied.
func (s *Shard) Follow(version uint32) {
	s.sharesRoom = version >= RoomVersion
	s.reservesJournal.Store(version >= journalShareVersion)
}

// From journalShareVersion on, permanent state must leave one part in journalShare of the budget
// free, so that records can still pass through memory on their way to the history.
const journalShareVersion, journalShare = 4, 16

// full reports that there is no room for n more bytes of what makes the shard
// grow: codes, customers, uses.
func (s *Shard) full(n int) bool { return s.fullForRecords(n) || s.fullForPermanent(n) }

func (s *Shard) fullForPermanent(n int) bool {
	is := s.exceedsPermanent(s.logical - s.recordBytes + int64(n))
	if is {
		s.lacked.Store(max(int64(n), s.lacked.Load()))
	}
	return is
}

func (s *Shard) exceedsPermanent(bytes int64) bool {
	budget := s.budget.Load()
	return bytes > budget-budget/journalShare && s.reservesJournal.Load()
}

// fullForRecords is full for memory that archiving or expiry frees again.
func (s *Shard) fullForRecords(n int) bool {
	held := s.logical
	if s.sharesRoom {
		held -= aside(s.deletions, s.budget.Load())
	}
	is := held+int64(n) > s.budget.Load()-s.budget.Load()/reserveShare
	if is && s.sharesRoom {
		s.lacked.Store(int64(n))
	}
	return is
}

// aside is how much of the records of deletions does not count for redemptions: nobody is refused at the checkout since
// a list is deleted, also where the memory has room for nothing else.
func aside(deletions, budget int64) int64 { return min(deletions, budget/deletionsShare) }

// fullForMany is full for many codes at once.
func (s *Shard) fullForMany(n int) bool {
	if !s.sharesRoom {
		return s.full(n)
	}
	return s.logical+int64(n) > roomForMany(s.budget.Load())
}

func roomForMany(budget int64) int64 { return budget - budget/usesShare }

// spent is full for changes of what is there already. They may use the reserve
// too: a full shard can still be switched off, cleared and rolled back.
func (s *Shard) spent(n int) bool {
	most := s.budget.Load()
	if s.sharesRoom {
		most += most / operatorsShare
	}
	return s.logical+int64(n) > most
}

// RoomForMany is how many bytes more many codes at once may take.
func (s *Shard) RoomForMany() int64 { return max(0, roomForMany(s.budget.Load())-s.logicalSeen.Load()) }

// IsSpent reports that only the reserve is left, which is not for jobs that change a great many codes.
func (s *Shard) IsSpent() bool { return s.logicalSeen.Load()+recordRoom > s.budget.Load() }

// IsFull reports that there is no room for one more use of a code. How much one takes depends on its order, so it goes by
// the last one that was refused.
func (s *Shard) IsFull() bool {
	budget := s.budget.Load()
	return s.logicalSeen.Load()-aside(s.deletionsSeen.Load(), budget)+max(recordRoom, s.lacked.Load()) > budget-budget/reserveShare
}

// IsFullForDeletions reports that a great many deletions have to wait until older records have gone. They take nothing of
// the share that many new codes leave to redemptions, and go on beside it while they are set aside.
func (s *Shard) IsFullForDeletions() bool {
	budget := s.budget.Load()
	share := budget / deletionsShare
	most := share - min(recordRoom, share/2) // many are on their way together
	return s.RoomForMany() < recordRoom && (s.deletionsSeen.Load() > most || s.logicalSeen.Load() > budget-budget/reserveShare+most)
}

// ChangeBytes is what the record of a change or a deletion counts at least.
const ChangeBytes = eventBytes + recordFront

// What many codes at once take is known before the first of them: a file is read whole, and a pattern
// has one length. These functions count as Apply does.

// CodeNeed is what the memory grows by for one new code and its place in the record of its chunk, without
// customers who are new. inCards says that its campaign gives it a balance.
func CodeNeed(n *NewCode, inCards bool) int64 {
	sp, used := n.Spec, int64(0)
	if inCards {
		sp.Mask |= SpecGift
	}
	if sp.Opening != nil {
		used = sp.Opening.Uses
	}
	need := codeBytes + len(n.Issued) + useBytes*sp.users()
	if sp.needsExtra(used) {
		need += sp.extraBytes()
	}
	if sp.has(SpecDisabled | SpecHolder) {
		need += markedBytes
	}
	return int64(need)
}

const (
	// markedBytes is what the record of a chunk says of a code that is switched off or held, at most: see appendMarked.
	markedBytes = 2 + 1 + 10
	// recordRestBytes is what the records of chunks and of new customers say behind their front.
	recordRestBytes = 24
	// ChunkNeed is what a chunk takes beside its codes, and RefusedNeed a code of it that is there already.
	ChunkNeed, RefusedNeed = issueRowBytes + eventBytes + recordFront + 2*recordRestBytes, 3
)

// CustomerNeed is what the memory grows by for a new customer.
func CustomerNeed(q *Customer) int64 {
	return int64(customerRowBytes + len(q.Profile) + nameBytes*len(q.Names) + eventBytes + recordFront + recordRestBytes)
}

// ChunksNeed is what chunks have to find free for codes that take so many bytes in commands: the shard
// decides by the command, before it looks at the codes. It is above what they take.
func ChunksNeed(codes, commands, users int64) int64 {
	return commands + codes*(codeBytes+extraFixedBytes) + users*useBytes + recordRoom
}

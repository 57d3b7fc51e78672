package coupon

import "encoding/binary"

// An ID identifies an object by slot and sequence. It is assigned by the state machine and never
// reused.
//
// Its public form is a prefix and 80 bits as 16 characters of lower-case Crockford base32:
//
//	version 4 | slot 12 | permuted( sequence 48 | check 16 )
//
// The keyed check covers all other parts, so forged IDs are rejected without a lookup. The keyed
// permutation hides creation order and counts.
type ID struct {
	Slot uint16 // < Slots
	Seq  uint64 // ≤ SeqMax
}

// SeqMax is the largest sequence that an ID can carry: at a million a second in
// one slot it lasts for eight years, and there are 4,096 slots.
const SeqMax = 1<<48 - 1

// CatalogIndexMax is the largest catalog index that an id can carry.
const CatalogIndexMax = 1<<60 - 1

// The prefixes of ids. A prefix is part of the check: an id of one kind is never
// taken for another kind.
const (
	PrefixVoucher     = "v_"
	PrefixRedemption  = "r_"
	PrefixRollback    = "rr_"
	PrefixCustomer    = "cust_"
	PrefixCampaign    = "camp_"
	PrefixProject     = "proj_"
	PrefixKey         = "key_"
	PrefixAsyncAction = "aa_"
	PrefixTransaction = "vtx_"
	PrefixValidation  = "valid_"
	PrefixRequest     = "req_"
	PrefixOrder       = "ord_"
	PrefixSession     = "ssn_"
	PrefixPublication = "pub_"
	PrefixHolder      = "rh_"
	PrefixImport      = "imp_"
	PrefixEvent       = "ev_"
	// PrefixCatalogEvent separates catalog event IDs from shard event IDs.
	PrefixCatalogEvent = "evc_"

	PrefixValidationRule = "val_"
	PrefixRuleAssignment = "asgm_"

	PrefixProduct          = "prod_"
	PrefixSKU              = "sku_"
	PrefixCollection       = "pc_"
	PrefixSegment          = "seg_"
	PrefixCategory         = "cat_"
	PrefixSchema           = "ms_"
	PrefixTier             = "promo_"
	PrefixStack            = "stack_"
	PrefixReward           = "rew_"
	PrefixEarningRule      = "ern_"
	PrefixRewardAssignment = "rewa_"
	PrefixLoyaltyTier      = "ltr_"
	PrefixReferral         = "refp_"
	PrefixMembers          = "mem_"
	PrefixExport           = "exp_"
	PrefixBackup           = "bak_"
	PrefixEarnings         = "ernp_"
	PrefixNode             = "node_"
	PrefixPointsBucket     = "lopb_"
	PrefixPendingPoints    = "lopp_"
	PrefixStaff            = "stf_"
	PrefixStaffSession     = "sts_"
	PrefixMail             = "mail_"
	PrefixMailText         = "mailt_"
	PrefixPortalEnds       = "cse_"
	PrefixSavedFilter      = "flt_"
	PrefixKeyUse           = "keyu_"
	PrefixWebhook          = "webh_"
	PrefixWebhookState     = "webhs_"
	PrefixSink             = "sink_"
	PrefixSinkState        = "sinks_"
	PrefixBranch           = "brn_"
	PrefixTill             = "till_"
	PrefixSource           = "src_"
	PrefixSourceState      = "srcs_"
	PrefixDeadLetter       = "dead_"
	PrefixDue              = "due_"
	PrefixImportAnswer     = "ians_"
	PrefixBeyondLimit      = "sbl_"
	PrefixAsked            = "ask_"
	PrefixKept             = "kept_"
)

const (
	idVersion     = 1
	idChars       = 16
	idPrefixBytes = 8 // longest prefix; checked by a test
)

// AppendID appends the public form of id to dst. It panics if id is out of range.
func (s *Secret) AppendID(dst []byte, prefix string, id ID) []byte {
	if id.Slot >= Slots || id.Seq > SeqMax {
		panic("coupon: id out of range")
	}
	top := uint16(idVersion)<<slotBits | id.Slot
	low := s.permute(top, id.Seq<<16|uint64(s.idCheck16(prefix, top, id.Seq)))
	return appendBase32(append(dst, prefix...), top, low)
}

// FormatID is AppendID as a string.
func (s *Secret) FormatID(prefix string, id ID) string {
	var stack [idPrefixBytes + idChars]byte
	return string(s.AppendID(stack[:0], prefix, id))
}

// ParseID parses an ID. It accepts only the exact output of FormatID with this secret and prefix.
func (s *Secret) ParseID(prefix, text string) (ID, bool) {
	top, low, ok := decodeID(prefix, text)
	if !ok {
		return ID{}, false
	}
	low = s.unpermute(top, low)
	seq := low >> 16
	if uint16(low) != s.idCheck16(prefix, top, seq) {
		return ID{}, false
	}
	return ID{Slot: top & (Slots - 1), Seq: seq}, true
}

// HasIDForm reports whether text is syntactically an ID with the prefix. It does not verify the
// check.
func HasIDForm(prefix, text string) bool {
	_, _, ok := decodeID(prefix, text)
	return ok
}

func decodeID(prefix, text string) (top uint16, low uint64, ok bool) {
	if len(text) != len(prefix)+idChars || text[:len(prefix)] != prefix {
		return 0, 0, false
	}
	top, low, ok = parseBase32(text[len(prefix):])
	return top, low, ok && top>>slotBits == idVersion
}

// FormatCatalogID formats a catalog index as an ID.
func (s *Secret) FormatCatalogID(prefix string, index uint64) string {
	if index > CatalogIndexMax {
		panic("coupon: catalog index out of range")
	}
	return s.FormatID(prefix, ID{Slot: uint16(index >> 48), Seq: index & SeqMax})
}

// ParseCatalogID is the inverse of FormatCatalogID.
func (s *Secret) ParseCatalogID(prefix, text string) (uint64, bool) {
	id, ok := s.ParseID(prefix, text)
	return uint64(id.Slot)<<48 | id.Seq, ok
}

// idCheck16 returns the keyed check of an ID.
func (s *Secret) idCheck16(prefix string, top uint16, seq uint64) uint16 {
	var stack [10 + 2*idPrefixBytes]byte
	binary.LittleEndian.PutUint16(stack[:2], top)
	binary.LittleEndian.PutUint64(stack[2:10], seq)
	return uint16(s.idCheck.sum64(append(stack[:10], prefix...)))
}

// permuteRounds is the depth of the Feistel network. Three rounds resist a few queries; six resist
// about 2^32 known IDs (Luby and Rackoff 1988, Patarin 2004).
const permuteRounds = 6

// permute is a bijection of 64 bits for each value of top.
func (s *Secret) permute(top uint16, v uint64) uint64 {
	left, right := uint32(v>>32), uint32(v)
	for round := range permuteRounds {
		left, right = right, left^s.permuteRound(byte(round), top, right)
	}
	return uint64(left)<<32 | uint64(right)
}

// unpermute is the inverse of permute.
func (s *Secret) unpermute(top uint16, v uint64) uint64 {
	left, right := uint32(v>>32), uint32(v)
	for round := permuteRounds - 1; round >= 0; round-- {
		left, right = right^s.permuteRound(byte(round), top, left), left
	}
	return uint64(left)<<32 | uint64(right)
}

// permuteRound hashes seven bytes: with the length byte that SipHash adds they
// are exactly one block.
func (s *Secret) permuteRound(round byte, top uint16, half uint32) uint32 {
	block := [7]byte{round, byte(top), byte(top >> 8), byte(half), byte(half >> 8), byte(half >> 16), byte(half >> 24)}
	return uint32(s.idOrder.sum64(block[:]))
}

// base32Alphabet is Crockford's, lower-case: no i, l, o and u, so an id read
// aloud or retyped is hard to get wrong. The values are in ASCII order.
const base32Alphabet = "0123456789abcdefghjkmnpqrstvwxyz"

// appendBase32 appends 80 bits, top first, as 16 characters.
func appendBase32(dst []byte, top uint16, low uint64) []byte {
	hi, lo := uint64(top)<<24|low>>40, low&(1<<40-1) // twice 40 bits = twice 8 characters
	var text [16]byte
	for i := 7; i >= 0; i-- {
		text[i], text[i+8] = base32Alphabet[hi&31], base32Alphabet[lo&31]
		hi, lo = hi>>5, lo>>5
	}
	return append(dst, text[:]...)
}

// parseBase32 accepts only the canonical form, so that each ID has one spelling.
func parseBase32(text string) (top uint16, low uint64, ok bool) {
	var hi, lo uint64
	for i := range idChars {
		value := base32Value(text[i])
		if value > 31 {
			return 0, 0, false
		}
		if i < idChars/2 {
			hi = hi<<5 | uint64(value)
		} else {
			lo = lo<<5 | uint64(value)
		}
	}
	return uint16(hi >> 24), hi<<40 | lo, true
}

// base32Value is the value of one character, or 255.
func base32Value(c byte) byte {
	switch {
	case c >= '0' && c <= '9':
		return c - '0'
	case c >= 'a' && c <= 'h':
		return c - 'a' + 10
	case c == 'j' || c == 'k':
		return c - 'j' + 18
	case c == 'm' || c == 'n':
		return c - 'm' + 20
	case c >= 'p' && c <= 't':
		return c - 'p' + 22
	case c >= 'v' && c <= 'z':
		return c - 'v' + 27
	}
	return 255
}

package catalog

import (
	"math"
)

// The Changed methods return the ordinals of a project's objects that were created, updated or
// deleted between two views, in ascending order. Either view may be the newer one, and the zero View
// is empty. Views share their unchanged subtrees, so the cost depends on the number of changes.

// ChangedCampaigns returns the ordinals of the campaigns that differ between v and other.
func (v View) ChangedCampaigns(other View, project uint32) []uint32 {
	return changedIn(v.orEmpty().projectCampaigns, other.orEmpty().projectCampaigns, project)
}

// ChangedLiveCampaigns returns the ordinals of the LiveCampaigns that differ between v and other.
func (v View) ChangedLiveCampaigns(other View, project uint32) []uint32 {
	return changedIn(v.orEmpty().liveCampaigns, other.orEmpty().liveCampaigns, project)
}

// ChangedLiveTiers returns the ordinals of the LiveTiers that differ between v and other.
func (v View) ChangedLiveTiers(other View, project uint32) []uint32 {
	return changedIn(v.orEmpty().liveTiers, other.orEmpty().liveTiers, project)
}

// ChangedRules returns the ordinals of the validation rules that differ between v and other.
func (v View) ChangedRules(other View, project uint32) []uint32 {
	return changedIn(v.orEmpty().projectRules, other.orEmpty().projectRules, project)
}

// ChangedDocuments returns the ordinals of the documents of a kind that differ between v and other.
func (v View) ChangedDocuments(other View, project uint32, kind DocumentKind) []uint32 {
	group := documentGroup(project, kind)

	return changedIn(v.orEmpty().documentLists, other.orEmpty().documentLists, group)
}

func (v View) orEmpty() *root {
	if v.r == nil {
		return newRoot()
	}

	return v.r
}

// changedIn compares one group of two trees whose keys come from keyPair.
func changedIn[V any](ours, theirs tree[V], group uint32) (ordinals []uint32) {
	for _, key := range ours.Changed(theirs, keyPair(group, 0), keyPair(group, math.MaxUint32)) {
		ordinals = append(ordinals, uint32(key))
	}

	return ordinals
}

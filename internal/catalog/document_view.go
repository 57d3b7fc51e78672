package catalog

// campaignBit distinguishes campaign parents from document parents.
const campaignBit = 1 << 31

// documentGroup packs project and kind into the key of lists and counts.
func documentGroup(project uint32, kind DocumentKind) uint32 { return project<<8 | uint32(kind) }

func documentKey(project uint32, kind DocumentKind, key string) string {
	return keyName(documentGroup(project, kind), key)
}

func (d *Document) parents() (groups []uint32) {
	if d.Parent != 0 {
		groups = append(groups, d.Parent)
	}
	if d.Campaign != 0 {
		groups = append(groups, d.Campaign|campaignBit)
	}
	return groups
}

func (r *root) putDocument(old, d *Document) {
	if old != nil {
		r.unindexDocument(old)
	}
	r.indexDocument(d)
	r.classifyOwner(d)
}

func (r *root) indexDocument(d *Document) {
	r.countDocument(d, added)
	if rule, ok := r.ruleOfTerms(d); ok {
		r.ruleTerms = r.ruleTerms.Put(keyPair(rule.Ordinal, d.Ordinal), d)
	}

	group := documentGroup(d.Project, d.Kind)
	r.documents = r.documents.Put(key32(d.Ordinal), d)
	r.documentIDs = r.documentIDs.Put(d.ID, d)
	r.documentLists = r.documentLists.Put(keyPair(group, d.Ordinal), d)
	r.documentCount = tally(r.documentCount, group, 1)
	if d.Key != "" {
		r.documentKeys = r.documentKeys.Put(documentKey(d.Project, d.Kind, d.Key), d)
	}
	for _, parent := range d.parents() {
		r.documentChildren = r.documentChildren.Put(keyPair(parent, d.Ordinal), d)
	}
}

func (r *root) unindexDocument(d *Document) {
	r.countDocument(d, removed)
	r.setTierLive(d, false)
	r.setTierListed(d, false)
	if rule, ok := r.ruleOfTerms(d); ok {
		r.ruleTerms = r.ruleTerms.Delete(keyPair(rule.Ordinal, d.Ordinal))
	}

	group := documentGroup(d.Project, d.Kind)
	r.documents = r.documents.Delete(key32(d.Ordinal))
	r.documentIDs = r.documentIDs.Delete(d.ID)
	r.documentLists = r.documentLists.Delete(keyPair(group, d.Ordinal))
	r.documentCount = tally(r.documentCount, group, -1)
	if d.Key != "" {
		r.documentKeys = r.documentKeys.Delete(documentKey(d.Project, d.Kind, d.Key))
	}
	for _, parent := range d.parents() {
		r.documentChildren = r.documentChildren.Delete(keyPair(parent, d.Ordinal))
	}
}

// dropDocument deletes a document recursively. Parents predate their children, so there are no
// cycles.
func (r *root) dropDocument(d *Document) {
	r.unindexDocument(d)
	for _, child := range childrenOf(r.documentChildren, d.Ordinal) {
		r.dropDocument(child)
	}
	r.classifyOwner(d)
}

func childrenOf(children tree[Document], parent uint32) (found []*Document) {
	for d := range inGroup(children, parent) {
		found = append(found, d)
	}

	return found
}

// HasDocuments reports whether any project has a document.
func (v View) HasDocuments() bool { return v.r.documents.Len() > 0 }

// Document returns a document by ordinal, or nil.
func (v View) Document(ordinal uint32) *Document {
	d, _ := v.r.documents.Get(key32(ordinal))
	return d
}

// DocumentByRef finds a document of a kind by its id or its key; an id wins over a key of
// the same text.
func (v View) DocumentByRef(project uint32, kind DocumentKind, ref string) (*Document, bool) {
	if d, ok := v.r.documentIDs.Get(ref); ok && d.Project == project && d.Kind == kind {
		return d, true
	}
	if ref == "" {
		return nil, false
	}
	return v.r.documentKeys.Get(documentKey(project, kind, ref))
}

// ListDocuments lists the documents of a kind in the order of their creation.
func (v View) ListDocuments(kind DocumentKind, q Query[Document]) Page[Document] {
	q.Project = documentGroup(q.Project, kind)
	return list(v.r.documentLists, v.r.documentCount, q, func(d *Document) (uint32, uint32) { return documentGroup(d.Project, d.Kind), d.Ordinal })
}

// EachDocument calls visit for the documents of a kind in the order of their creation.
func (v View) EachDocument(project uint32, kind DocumentKind, visit func(*Document)) {
	for object := range inGroup(v.r.documentLists, documentGroup(project, kind)) {
		visit(object)
	}
}

// CountDocuments counts the documents of a kind.
func (v View) CountDocuments(project uint32, kind DocumentKind) int {
	return countOf(v.r.documentCount, documentGroup(project, kind))
}

// DocumentsOfParent returns a document's children in creation order.
func (v View) DocumentsOfParent(parent uint32) []*Document {
	return childrenOf(v.r.documentChildren, parent)
}

// DocumentsOfCampaign returns a campaign's documents in creation order.
func (v View) DocumentsOfCampaign(campaign uint32) []*Document {
	return childrenOf(v.r.documentChildren, campaign|campaignBit)
}

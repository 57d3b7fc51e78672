package catalog

// FenceDone records that every shard has raised a fence to Index. A later raise remains pending.
type FenceDone struct {
	Fence
}

func (*FenceDone) kind() Kind { return KindFenceDone }

func (*FenceDone) scope() (uint32, string) { return 0, "" }

func (b *FenceDone) check() error {
	var c checker
	c.require(b.Scope == ProjectFence || b.Scope == CampaignFence, "scope", "unknown scope")
	c.ordinal("ordinal", b.Ordinal)
	c.require(b.Index != 0, "index", "missing")
	return c.err
}

func (b *FenceDone) apply(x *txn) Reply {
	key := b.target()
	if pending, ok := x.next.fences.Get(key); ok && pending.Index <= b.Index {
		x.next.fences = x.next.fences.Delete(key)
	}
	return x.done("", b.Ordinal)
}

// raiseFence adds a pending fence at this command's index. It supersedes any older one for the target,
// which bounds their number.
func (x *txn) raiseFence(scope FenceScope, ordinal uint32) {
	f := Fence{Scope: scope, Ordinal: ordinal, Index: x.next.index}
	x.next.fences = x.next.fences.Put(f.target(), &f)
	x.reply.Fence = f
}

// target is the key of a fence among the pending raises.
func (f Fence) target() uint64 { return keyPair(uint32(f.Scope), f.Ordinal) }

package qualification

var (
	Offers      = Qualifier.offers
	TryTogether = Qualifier.tryTogether
)

func (o *Offer) ID() string                 { return o.id() }
func (o *Offer) Created() int64             { return o.created }
func (ev *Evaluation) MissingAmount() int64 { return ev.missingAmount() }

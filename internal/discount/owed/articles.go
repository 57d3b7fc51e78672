package owed

import "slices"

// byArticle returns the change with one line for each article, so that splitting a line alters nothing.
func (c *Change) byArticle() Change {
	merged := *c
	merged.Goods = Goods{Before: articlesOf(c.Before), After: articlesOf(c.After)}
	merged.Offers = slices.Clone(c.Offers)

	for _, move := range c.Moves {
		move.From, move.To = c.Before[move.From].Article, c.After[move.To].Article

		if i := slices.IndexFunc(merged.Moves, func(m Move) bool { return m.From == move.From && m.To == move.To }); i >= 0 {
			merged.Moves[i].Count += move.Count
		} else {
			merged.Moves = append(merged.Moves, move)
		}
	}

	for i := range merged.Offers {
		offer := &merged.Offers[i]
		offer.Booked.Lines = sumByArticle(c.Before, offer.Booked.Lines)
		offer.Before.Lines = sumByArticle(c.Before, offer.Before.Lines)
		offer.After.Lines = sumByArticle(c.After, offer.After.Lines)

		if offer.OnAdded != nil {
			offer.OnAdded = sumByArticle(c.After, offer.OnAdded)
		}
	}

	return merged
}

func articlesOf(lines []Line) (articles []Line) {
	worth := sumByArticle(lines, values(lines))

	for article, count := range sumByArticle(lines, counts(lines)) {
		articles = append(articles, Line{Count: count, Value: worth[article], Measure: lines[article].Measure, Article: article})
	}

	return articles
}

func sumByArticle(lines []Line, amounts []int64) []int64 {
	sums := make([]int64, len(lines))
	for i, line := range lines {
		sums[line.Article] += amounts[i]
	}

	return sums
}

// toLines divides the amount of each article among its lines: as in model if that has the same amount,
// and otherwise by their units.
func toLines(lines []Line, byArticle, model []int64) []int64 {
	portions := make([]Portion, len(lines))
	for article, count := range sumByArticle(lines, counts(lines)) {
		portions[article] = Portion{Amount: byArticle[article], Of: count}
	}

	amounts, modelled := slices.Clone(model), sumByArticle(lines, model)

	for i, line := range lines {
		if byArticle[line.Article] != modelled[line.Article] {
			amounts[i] = portions[line.Article].Take(line.Count)
		}
	}

	return amounts
}

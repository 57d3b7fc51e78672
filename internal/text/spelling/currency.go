package spelling

// WordsLikeCurrencies lists words that are ISO 4217 codes when written in capitals.
const WordsLikeCurrencies = " all bam bob cup gel lak mad mop pen sos top try "

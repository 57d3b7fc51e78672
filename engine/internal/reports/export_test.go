package reports

const CountAtOnceMax = countAtOnceMax

// Server messages about stores and registers.
export const branches: Record<string, string> = {
  'This code is only valid at these stores: {}': 'Der Code gilt nur in diesen Filialen: {1}',
  'This code is only valid at stores that are closed': 'Der Code gilt nur in Filialen, die geschlossen sind',
  'This register is closed: {}': 'Diese Kasse ist geschlossen: {1}',
  'This store is closed: {}': 'Diese Filiale ist geschlossen: {1}',
  'A register can only specify its own store': 'Eine Kasse nennt keine andere Filiale als ihre eigene',
  'Specifying a store requires a server-side API key': 'Nur ein Server des Shops nennt eine Filiale',
  'A project can have at most {} stores and the same number of registers': 'Ein Projekt hat höchstens {1} Filialen und ebenso viele Kassen',
  '{} contains a user or key that must first be removed from another register: {}': 'Jemand davon gehört zu einer anderen Kasse und muss dort erst ausgetragen werden: {2}',
}

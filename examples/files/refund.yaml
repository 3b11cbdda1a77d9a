# A shop's webhook asks for a refund. Above 100.00 a person must approve it within two days:
#   mobula runs signal refund-1 approve true
# It needs the secrets refund-hook and shop-token, and the shop's service at the address under vars.
name: refund
inputs:
  order: text
  reason: {type: text, default: none given}
vars:
  shop: http://localhost:8080
triggers:
  requested: {webhook: refund-hook}
steps:
  order:
    http:
      url: ${{ vars.shop }}/orders/${{ input.order }}
      headers: &bearer {Authorization: "Bearer "}
      secrets: &token {Authorization: shop-token}
  approval:
    when: ${{ steps.order.json.cents > 10000 }}
    steps:
      ask:
        http:
          url: ${{ vars.shop }}/chat
          json: {text: "Approve ${{ run.id }}? Order ${{ input.order }}, reason: ${{ input.reason }}"}
      approve: {after: ask, signal: {type: boolean, at-most: 2d}}
    result: ${{ steps.approve ?? false }}
  pay:
    join: none-failed
    when: ${{ steps.approval ?? true }}
    http:
      url: ${{ vars.shop }}/refunds
      headers: *bearer
      secrets: *token
      json: {order: "${{ input.order }}", cents: "${{ steps.order.json.cents }}"}
    retry: {times: 5, delay: 2s}
  outcome:
    join: none-failed
    value: ${{ steps.pay.json.id ?? 'refused' }}

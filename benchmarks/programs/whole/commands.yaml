name: commands
inputs:
  items: {type: list, items: integer}
steps:
  each:
    for-each: ${{ input.items }}
    steps:
      echo: {command: [echo, "${{ item }}"]}
    result: ${{ number(steps.echo) }}
  check:
    assert: ${{ steps.each == input.items }}
    message: The commands have printed other numbers

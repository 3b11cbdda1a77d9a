import type { ComponentProps } from 'react';

interface NameInputProps extends ComponentProps<'input'> {
  /** The punctuation that the name may have after its first character. */
  signs: string;
  lowerCase?: boolean;
}

/** The field `name` of a form. The browser refuses a wrong name in words, while the server would quote a regular expression. */
export function NameInput({ signs, lowerCase, ...input }: NameInputProps) {
  const first = lowerCase ? 'a-z0-9' : 'A-Za-z0-9';
  const allowed = `${lowerCase ? 'Lower-case letters' : 'Letters'}, digits and ${[...signs].join(' ')}`;
  return (
    <input
      name="name"
      pattern={`[${first}][${first}${signs.replace('-', '\\-')}]*`}
      title={`${allowed} are allowed. Begin with a letter or a digit.`}
      placeholder={allowed}
      autoComplete="off"
      spellCheck={false}
      {...input}
    />
  );
}

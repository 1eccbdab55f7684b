import { useSyncExternalStore } from 'react';
import { readPreference, savePreference } from '#platform/persistence/preferences.ts';
import { textScale } from '../ui/textScale.ts';
import { createStore, onReset } from '../ui/createStore.ts';

export type Theme = 'light' | 'dark';
export type ThemeChoice = Theme | 'system';
export type Contrast = 'normal' | 'more';
export type ContrastChoice = Contrast | 'system';
/** The spacing of the interface. */
export type Density = 'dense' | 'roomy';

const KEY = 'quorate-theme';
const CONTRAST_KEY = 'quorate-contrast';
const DENSITY_KEY = 'quorate-density';
const systemDark = matchMedia('(prefers-color-scheme: dark)');
const systemStrong = matchMedia('(prefers-contrast: more)');

interface Choices {
  readonly choice: ThemeChoice;
  readonly contrast: ContrastChoice;
  readonly density: Density;
}

const useChoice = createStore<Choices>(() => ({
  choice: readPreference(KEY, ['light', 'dark'], 'system'),
  contrast: readPreference(CONTRAST_KEY, ['normal', 'more'], 'system'),
  density: readPreference(DENSITY_KEY, ['roomy'], 'dense'),
}));

/** The user's preference: a fixed theme, or that of the system. */
export function useThemeChoice(): ThemeChoice {
  return useChoice((state) => state.choice);
}

/** The theme on the screen now. */
export function useTheme(): Theme {
  const choice = useThemeChoice();
  const dark = useSyncExternalStore(onDarkChange, () => systemDark.matches);
  return choice === 'system' ? (dark ? 'dark' : 'light') : choice;
}

/** The user's preference: a fixed contrast, or that of the system. */
export function useContrastChoice(): ContrastChoice {
  return useChoice((state) => state.contrast);
}

export function useDensity(): Density {
  return useChoice((state) => state.density);
}

/** The contrast on the screen now. */
export function useContrast(): Contrast {
  const choice = useContrastChoice();
  const strong = useSyncExternalStore(onContrastChange, () => systemStrong.matches);
  return choice === 'system' ? (strong ? 'more' : 'normal') : choice;
}

/** Saves the theme preference, and sets the attribute that the style sheet uses. */
export function chooseTheme(choice: ThemeChoice): void {
  useChoice.setState({ choice });
  markPage();
  savePreference(KEY, choice);
}

/** Switches between the light and dark themes. */
export function toggleTheme(): void {
  const { choice } = useChoice.getState();
  const isDark = choice === 'system' ? systemDark.matches : choice === 'dark';
  chooseTheme(isDark ? 'light' : 'dark');
}

/** Saves and applies the contrast preference. */
export function chooseContrast(contrast: ContrastChoice): void {
  useChoice.setState({ contrast });
  markPage();
  savePreference(CONTRAST_KEY, contrast);
}

/** Saves and applies the density preference. */
export function chooseDensity(density: Density): void {
  useChoice.setState({ density });
  markPage();
  savePreference(DENSITY_KEY, density);
}

/** Applies the saved preferences and follows system changes. Call it once, before the first paint. */
export function startTheme(): void {
  document.documentElement.style.setProperty('--text-scale', String(textScale));
  markPage();
  systemStrong.addEventListener('change', markPage);
  onReset(markPage);
}

function markPage(): void {
  const { choice, contrast, density } = useChoice.getState();
  const { dataset } = document.documentElement;
  if (choice === 'system') delete dataset['theme'];
  else dataset['theme'] = choice;
  dataset['density'] = density;
  dataset['contrast'] = contrast === 'system' ? (systemStrong.matches ? 'more' : 'normal') : contrast;
}

function onDarkChange(onStoreChange: () => void): () => void {
  systemDark.addEventListener('change', onStoreChange);
  return () => systemDark.removeEventListener('change', onStoreChange);
}

function onContrastChange(onStoreChange: () => void): () => void {
  systemStrong.addEventListener('change', onStoreChange);
  return () => systemStrong.removeEventListener('change', onStoreChange);
}

<!-- A number and its unit, for a decision that needs one. -->
<script lang="ts">
  interface Props {
    label: string;
    unit: string;
    value: number;
    min: number;
    max?: number;
    step?: number | 'any';
  }
  let { label, unit, value = $bindable(), min, max = 3_600_000, step = 1 }: Props = $props();
</script>

<span class="amount row">
  <input
    type="number"
    class="mono boxed"
    aria-label="{label}, {unit}"
    required
    {min}
    {max}
    {step}
    {value}
    oninput={({ currentTarget }) => {
      if (currentTarget.validity.valid) value = currentTarget.valueAsNumber;
    }}
    onchange={({ currentTarget }) => currentTarget.reportValidity()}
  />
  <span class="label" aria-hidden="true">{unit}</span>
</span>

<style>
  .amount {
    gap: 6px;
  }
  input {
    width: 88px;
    height: 40px;
    padding: 0 8px;
    background: var(--ground);
    font-size: 13px;
    text-align: right;
  }
  .label {
    min-width: 22px;
  }
</style>
